/** The run over time: a few lanes, the faults as bands, an axis, and a playhead that is also a slider. */
import { button, element, group, shape, write } from './dom.js';

/** @typedef {import('./shapes.js').Lane} Lane */

const LANE = 30, WIDTH = 1000, SLIDER_STEPS = 200, LONGEST_GAP = 8;
const TICK_ROOM = 64; /* pixels from one tick to the next */
const GAP_ROOM = 0.1; /* the share of the width that the words in a gap need */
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

/** The engine has drawn it, as in the plots. @param {string} picture @param {number} top */
function strip(picture, top) {
    const drawing = /** @type {SVGElement} */ (new DOMParser().parseFromString(picture, 'text/html').querySelector('svg'));
    const place = { y: top + 8, width: WIDTH, height: 14, preserveAspectRatio: 'none' };
    for (const [name, value] of Object.entries(place)) drawing.setAttribute(name, String(value));
    return [drawing];
}

/**
 * The run before is a thin line on the same scale. Where a value leaves out requests that failed, the line is marked, and no gap is
 * bridged. @param {Lane} lane @param {number} top
 */
function lines({ values = [], before, most, partial = [] }, top) {
    /** @param {(number | null)[]} row @param {string} look */
    const line = (row, look) => shape('path', {
        class: look,
        d: row.map((value, index) => value === null ? ''
            : `${(row[index - 1] ?? null) === null ? 'M' : 'L'}${(index + 0.5) * WIDTH / values.length} ${top + LANE - 3 - (LANE - 9) * value / (most || 1)}h0`).join(''),
    });
    return [shape('path', { class: 'line zero', d: `M0 ${top + LANE - 3}H${WIDTH}` }), line(bridged(before ?? []), 'line before'),
        line(bridged(values).map((value, index) => partial[index] ? null : value), 'line'),
        line(values.map((value, index) => partial[index] ? value : null), 'line partial')];
}

export class Timeline {
    /** @param {HTMLElement} place @param {import('./clock.js').Clock} clock */
    constructor(place, clock) {
        this.clock = clock;
        this.from = 0; /* the time at the left edge: the last tick before anything happens */
        this.play = button('Pause', () => clock.play(!clock.isPlaying), 'main play');
        this.now = element('b', '', 'now');
        this.length = element('span', '', 'soft length');
        this.tools = element('div', undefined, 'tools'); /* for the owner's own controls */
        this.labels = element('div', undefined, 'labels soft');
        this.bands = element('div', undefined, 'bands');
        this.lanes = shape('svg', { preserveAspectRatio: 'none', 'aria-hidden': 'true' });
        this.summaries = element('div', undefined, 'summaries soft');
        this.gaps = element('div', undefined, 'gaps soft');
        this.stops = element('div', undefined, 'stops');
        this.axis = element('div', undefined, 'axis soft');
        this.head = element('div', undefined, 'playhead');
        this.pointed = element('div', undefined, 'pointed'); /* a line below the pointer, with the values there */
        this.pointed.hidden = true;
        this.pointed.ariaHidden = this.axis.ariaHidden = 'true';
        /** @type {import('./shapes.js').Board | undefined} */
        this.board = undefined;
        this.slider = document.createElement('input');
        Object.assign(this.slider, { type: 'range', max: SLIDER_STEPS, ariaLabel: 'The moment' });
        this.slider.oninput = () => clock.seek(this.from + Number(this.slider.value) / SLIDER_STEPS * (clock.timing.duration - this.from));
        this.slider.onpointerdown = event => {
            clock.hold('slider', true);
            this.point(event);
        };
        this.slider.onpointermove = event => this.point(event);
        this.slider.onpointerleave = ({ pointerType }) => { this.pointed.hidden ||= pointerType !== 'touch'; }; /* a finger has covered the place */
        addEventListener('pointerdown', ({ target }) => { this.pointed.hidden ||= target !== this.slider; });
        this.slider.onpointerup = this.slider.onpointercancel = () => clock.hold('slider', false);
        place.classList.add('timeline');
        place.append(group('div', 'bar', this.play, this.now, this.length, this.tools), this.labels,
            group('div', 'lanes', this.bands, this.lanes, this.summaries, this.gaps, this.stops, this.axis, this.head, this.pointed, this.slider));
        new ResizeObserver(() => {
            this.fitBands();
            this.fitStops();
            this.showAxis();
        }).observe(this.bands);
    }

    /** @param {import('./shapes.js').Board | undefined} board */
    show(board) {
        const { lanes = [], bands = [], duration = 1, begins = 0, opening = 0, axes = [] } = board ?? {};
        const first = Math.min(begins, opening, ...bands.map(band => band.from));
        this.from = axes[0]?.filter(({ at }) => at <= first).at(-1)?.at ?? 0;
        const percent = (/** @type {number} */ seconds) => `${100 * seconds / (duration - this.from)}%`, left = WIDTH * this.from / duration;
        write(this.length, board ? `of ${board.length}` : '');
        this.board = board;
        this.pointed.hidden = true;
        this.labels.replaceChildren(...lanes.map(({ label, summary = '', scale = '', region = '' }) =>
            Object.assign(group('span', '', label, element('small', scale || region)), { title: summary })));
        this.gaps.replaceChildren(...lanes.map(({ gaps = [] }) => group('div', '', ...gaps.flatMap(gap => {
            const from = Math.max(gap.from - this.from, 0), length = gap.to - this.from - from, words = element('span', gap.words);
            Object.assign(words.style, { left: percent(from), width: percent(length) });
            return length / (duration - this.from) >= GAP_ROOM ? [words] : [];
        }))));
        this.stops.replaceChildren(...lanes.map(({ stops = [] }) => group('div', '', ...stops.map(({ from, to, words }) => {
            const split = words.lastIndexOf('for ') + 'for '.length; /* a narrow page shows only the length */
            const bracket = group('div', '', group('span', '', element('b', words.slice(0, split)), words.slice(split)));
            Object.assign(bracket.style, { left: percent(from - this.from), width: percent(to - from) });
            return bracket;
        }))));
        this.lanes.parentElement?.style.setProperty('--lanes', String(lanes.length));
        this.lanes.setAttribute('viewBox', `${left} 0 ${WIDTH - left} ${Math.max(lanes.length, 1) * LANE}`);
        this.lanes.replaceChildren(...lanes.flatMap((lane, index) => lane.picture ? strip(lane.picture, index * LANE) : lines(lane, index * LANE)));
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
        this.fitStops();
        this.showAxis();
        this.showClock();
    }

    /** The left edge says when it is. The other ticks are those of the finest step that has room. */
    showAxis() {
        const { duration = 1, axes = [] } = this.board ?? {}, width = this.axis.clientWidth, pixels = width / (duration - this.from);
        const ticks = axes.find(([first, second]) => second && (second.at - first.at) * pixels >= TICK_ROOM) ?? [];
        const edge = axes[0]?.filter(({ at }) => at === this.from) ?? [];
        this.axis.replaceChildren(...[...edge, ...ticks.filter(({ at }) => (at - this.from) * pixels >= 0.9 * TICK_ROOM)].map(({ at, words }) => {
            const tick = element('span', words, at === this.from ? 'is-first' : (duration - at) * pixels < TICK_ROOM / 3 ? 'is-last' : '');
            tick.style.left = `${(at - this.from) * pixels}px`;
            return tick;
        }));
    }

    /** Shows the values of the slice below the pointer. @param {PointerEvent} event */
    point({ clientX }) {
        if (!this.board) return;
        const { duration, slices, lanes, bands } = this.board, { left, width } = this.bands.getBoundingClientRect();
        const share = Math.min(Math.max((clientX - left) / width, 0), 1), at = this.from + share * (duration - this.from);
        const slice = Math.min(Math.floor(at / duration * slices.length), slices.length - 1);
        const card = group('div', '', element('b', slices[slice]),
            ...bands.filter(({ from, to }) => from <= at && at <= to).slice(0, 3).map(({ words }) => element('p', words, 'soft')),
            ...lanes.filter(({ words }) => words[slice]).map(({ label, words }) => group('p', '', element('span', label, 'soft'), ` ${words[slice]}`)));
        this.pointed.replaceChildren(card);
        this.pointed.hidden = false;
        this.pointed.style.left = `${100 * share}%`;
        card.style.left = `${Math.min(Math.max(-card.offsetWidth / 2, 8 - left - share * width), (1 - share) * width - card.offsetWidth)}px`;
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

    /** A stop's words stand within its bracket, or else beside it. They hide no other stop; the longest comes first. */
    fitStops() {
        for (const lane of this.stops.children) {
            const room = lane.getBoundingClientRect(), taken = [...lane.children].map(bracket => bracket.getBoundingClientRect());
            lane.querySelectorAll('span').forEach((words, index) => {
                const own = taken[index], width = words.offsetWidth;
                const within = own.width > width + 8 ? [own.left + (own.width - width) / 2] : [];
                const left = [...within, own.right + 4, own.left - 4 - width].find(x => x >= room.left && x + width <= room.right
                    && taken.every(other => other === own || other.right <= x || other.left >= x + width));
                Object.assign(words.style, { left: `${(left ?? own.left) - own.left}px`, visibility: left === undefined ? 'hidden' : '' });
                if (left !== undefined) taken.push(new DOMRect(left, 0, width, 0));
            });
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
