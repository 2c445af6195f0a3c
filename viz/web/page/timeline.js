/** The run over time: a few lanes, the faults as bands, and a playhead that is also a slider. */
import { button, element, group, shape, write } from './dom.js';

/** @typedef {import('./shapes.js').Lane} Lane */

const LANE = 30, WIDTH = 1000, SLIDER_STEPS = 200, LONGEST_GAP = 8;
const SUMMARY_ROOM = 0.25; /* the share of the width that the words after a side's strip need */

/** Few requests leave some slices without a value. A short gap takes the value before it. @param {(number | null)[]} values */
function bridged(values) {
    const filled = [...values];
    let last = -Infinity;
    values.forEach((value, index) => {
        if (value === null) return;
        if (index - last <= LONGEST_GAP + 1) filled.fill(values[last], last, index);
        last = index;
    });
    return filled;
}

/** A lane of shares from 0 to 1; what is missing to 1 is marked, and so are stale reads. @param {Lane} lane @param {number} top */
function strip({ values, stale = [] }, top) {
    const width = WIDTH / values.length, height = 14, bottom = top + 8 + height;
    /** @param {(value: number) => number} share @param {string} look */
    const bars = (share, look) => shape('path', {
        class: look,
        d: bridged(values).map((value, index) => value === null ? '' : `M${index * width} ${bottom}v${-height * share(value)}h${width}V${bottom}z`).join(''),
    });
    return [bars(() => 1, 'succeeded'), bars(value => value > 0.9995 ? 0 : Math.max(1 - value, 0.25), 'failed'), shape('path', {
        class: 'stale', d: stale.map((count, index) => count > 0 ? `M${index * width} ${bottom - height}h${width}v${height / 2}h${-width}z` : '').join(''),
    })];
}

/** The run before is a thin line on the same scale. @param {Lane} lane @param {number} top */
function lines({ values, before, most }, top) {
    /** @param {(number | null)[]} row @param {string} look */
    const line = (row, look) => shape('path', {
        class: look,
        d: row.map((value, index) => value === null ? ''
            : `${(row[index - 1] ?? null) === null ? 'M' : 'L'}${(index + 0.5) * WIDTH / values.length} ${top + LANE - 3 - (LANE - 9) * value / (most || 1)}`).join(''),
    });
    return [line(bridged(before ?? []), 'line before'), line(bridged(values), 'line')];
}

export class Timeline {
    /** @param {HTMLElement} place @param {import('./clock.js').Clock} clock */
    constructor(place, clock) {
        this.clock = clock;
        this.from = 0; /* the time at the left edge: nothing happens before it */
        this.play = button('Pause', () => clock.play(!clock.isPlaying), 'main play');
        this.now = element('b', '', 'now');
        this.length = element('span', '', 'soft length');
        this.tools = element('div', undefined, 'tools'); /* for the owner's own controls */
        this.labels = element('div', undefined, 'labels soft');
        this.bands = element('div', undefined, 'bands');
        this.lanes = shape('svg', { preserveAspectRatio: 'none', 'aria-hidden': 'true' });
        this.summaries = element('div', undefined, 'summaries soft');
        this.head = element('div', undefined, 'playhead');
        this.slider = document.createElement('input');
        Object.assign(this.slider, { type: 'range', max: SLIDER_STEPS, ariaLabel: 'The moment' });
        this.slider.oninput = () => clock.seek(this.from + Number(this.slider.value) / SLIDER_STEPS * (clock.timing.duration - this.from));
        this.slider.onpointerdown = () => clock.hold('slider', true);
        this.slider.onpointerup = this.slider.onpointercancel = () => clock.hold('slider', false);
        place.classList.add('timeline');
        place.append(group('div', 'bar', this.play, this.now, this.length, this.tools), this.labels,
            group('div', 'lanes', this.bands, this.lanes, this.summaries, this.head, this.slider));
        new ResizeObserver(() => this.fitBands()).observe(this.bands);
    }

    /** @param {import('./shapes.js').Board | undefined} board */
    show(board) {
        const { lanes = [], bands = [], duration = 1, begins = 0, opening = 0 } = board ?? {};
        this.from = Math.min(begins, opening, ...bands.map(band => band.from));
        const percent = (/** @type {number} */ seconds) => `${100 * seconds / (duration - this.from)}%`, left = WIDTH * this.from / duration;
        write(this.length, board ? `of ${board.length}` : '');
        this.labels.replaceChildren(...lanes.map(({ label, summary, most_words: most }) =>
            Object.assign(element('span', label), { title: summary ?? (most ? `up to ${most}` : '') })));
        this.lanes.parentElement?.style.setProperty('--lanes', String(lanes.length));
        this.lanes.setAttribute('viewBox', `${left} 0 ${WIDTH - left} ${Math.max(lanes.length, 1) * LANE}`);
        this.lanes.replaceChildren(...lanes.flatMap((lane, index) => (lane.kind === 'strip' ? strip : lines)(lane, index * LANE)));
        this.bands.replaceChildren(...bands.map(({ from, to, words }) => {
            const band = group('div', '', element('span', words));
            Object.assign(band.style, { left: percent(from - this.from), width: percent(Math.min(to, duration) - from) });
            return band;
        }));
        this.summaries.replaceChildren(...lanes.map(({ summary = '', ends = 0 }) => {
            const hasRoom = (duration - ends) / (duration - this.from) >= SUMMARY_ROOM, words = element('span', hasRoom ? summary : '');
            words.style.marginLeft = hasRoom && summary ? percent(ends - this.from) : '';
            return words;
        }));
        this.play.disabled = this.slider.disabled = !board;
        this.fitBands();
        this.showClock();
    }

    /** A band's words are shown whole or not at all. */
    fitBands() {
        const { left, right } = this.bands.getBoundingClientRect();
        let free = left;
        for (const words of this.bands.querySelectorAll('span')) {
            words.style.translate = '';
            const own = words.getBoundingClientRect(), shift = Math.min(right - own.right, 0), fits = own.left + shift >= free;
            Object.assign(words.style, { translate: `${shift}px`, opacity: fits ? '' : '0' });
            if (fits) free = own.right + shift + 10;
        }
    }

    showClock() {
        const { at, timing: { duration }, isPlaying } = this.clock, share = duration > this.from ? Math.max(at - this.from, 0) / (duration - this.from) : 0;
        write(this.play, isPlaying ? 'Pause' : 'Play');
        this.head.style.left = `${100 * share}%`;
        this.slider.value = String(Math.round(share * SLIDER_STEPS));
    }

    /** @param {string} words for the moment, such as "28 s" */
    showMoment(words) {
        write(this.now, words);
        this.slider.ariaValueText = words;
    }
}
