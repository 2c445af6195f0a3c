/**
 * The simulator in a worker: holds the module, and answers the messages of page/engine.js. When a box is opened, it also
 * draws the player on the page's canvas. The page never blocks, and it stops a run by terminating the worker.
 */
import { Drawing, Ruler } from './drawing.js';
import { Exit, wasi } from './files.js';
import {
    clearTimeout, evaluate, OffscreenCanvas, onRejection, performance, postMessage, requestAnimationFrame, setTimeout, TextDecoder,
    TextEncoder, turn,
} from './own.js';
import { needsWaiting, programs } from './programs.js';

/** @typedef {{memory: WebAssembly.Memory} & Record<string, any>} Exports The functions that the C files here mark with PAGE_CALLS. */

const FRAME_DRAWN = 1, FRAME_MORE = 2, FRAME_PLAYING = 4, FRAME_CLOSED = 8;
const EXIT_TOO_LARGE = 4; /* the status of a run that does not fit into memory */
const IDLE_MS = 100, PROGRESS_MS = 100, LONGEST_FRAME_S = 0.25, MOST_PRINTED = 20000;
const MOST_PIXELS = 16e6; /* of a canvas on a phone */

const encoder = new TextEncoder(), decoder = new TextDecoder();
/** @type {Exports} */
let wasm;
/** @type {Ruler | undefined} */
let ruler;
/** @type {Drawing | undefined} */
let drawing;
/** @type {Drawing | undefined} */
let raceDrawing;
/** @type {Map<string, Uint8Array>} */
const files = new Map();
let printed = ''; /* the last output of a run that made the module exit */
let programsPrinted = ''; /* what programs wrote to their standard error */
let byHand = ''; /* the settings that the player's faults have changed, as the page knows them */

/* ---- Texts in the module's memory ---- */

/** @param {number} at @param {number} length */
const textAt = (at, length) => decoder.decode(new Uint8Array(wasm.memory.buffer, at >>> 0, length));

/** Reads a NUL-terminated string. @param {number} at */
function words(at) {
    const bytes = new Uint8Array(wasm.memory.buffer), start = at >>> 0;
    return decoder.decode(bytes.subarray(start, bytes.indexOf(0, start)));
}

/**
 * Calls a function of the module. Strings are copied into its memory for the duration of the call.
 * @param {string} name @param {(string | number)[]} values @returns {Promise<number>}
 */
async function call(name, ...values) {
    const given = values.map(value => {
        if (typeof value === 'number') return value;
        const bytes = encoder.encode(value), at = wasm.take_room(bytes.length + 1) >>> 0;
        new Uint8Array(wasm.memory.buffer).set(bytes, at);
        return at;
    });
    try {
        return await wasm[name](...given);
    } finally {
        given.forEach((at, index) => { if (typeof values[index] === 'string') wasm.free_room(at); });
    }
}

/* ---- Functions that the module imports (page.h) ---- */

let toldAt = 0;

const page = {
    measure: (/** @type {number} */ style, /** @type {number} */ at, /** @type {number} */ length) =>
        (ruler ??= new Ruler()).width(style, textAt(at, length)),
    progress(/** @type {number} */ share, /** @type {number} */ events) {
        if (performance.now() - toldAt > PROGRESS_MS || share >= 1) {
            postMessage({ progress: share, events, doing: words(wasm.board_search_words()), preview: JSON.parse(words(wasm.board_preview())) });
            toldAt = performance.now(); /* from the end, so that a slow preview leaves time for the run */
        }
        return 1; /* the page stops a run by terminating the worker */
    },
    ask_why: (/** @type {number} */ number, /** @type {number} */ at, /** @type {number} */ length, /** @type {number} */ seed) =>
        postMessage({ askWhy: number, scenario: textAt(at, length), seed: words(seed) }),
    forget_why: (/** @type {number} */ number) => postMessage({ forgetWhy: number }),
    tell_why: (/** @type {number} */ at, /** @type {number} */ length) =>
        postMessage({ why: new Uint8Array(wasm.memory.buffer, at >>> 0, length).slice() }),
};

/**
 * All other exports may run the simulation, so they may have to wait for a program's promises. The module is suspended
 * meanwhile and must not be called, so the worker queues all its work.
 */
const IMMEDIATE = new Set(['memory', '_initialize', 'take_room', 'free_room', 'drawing_start', 'drawing_length', 'title', 'now', 'board_preview', 'board_search_words']);

/** @param {WebAssembly.Exports} exports @param {boolean} isWaiting @returns {Exports} */
function callable(exports, isWaiting) {
    const entries = Object.entries(exports).map(([name, value]) => [name, isWaiting && !IMMEDIATE.has(name)
        ? /** @type {any} */ (WebAssembly).promising(value) : value]);
    return Object.fromEntries(entries);
}

let last = Promise.resolve();
/** Queues work to run in order, even while the module is still being instantiated. @param {() => unknown} work */
function inTurn(work) {
    last = last.then(async () => {
        try {
            await work();
        } catch (error) {
            postMessage({ failed: printed.trim() || String(error), isTooLarge: error instanceof Exit && error.status === EXIT_TOO_LARGE });
        }
        printed = '';
    });
}

/* ---- Frames ---- */

let before = 0, isWaiting = false, idle = 0;

/** @param {number} time */
async function frame(time) {
    isWaiting = false;
    if (!drawing) return;
    const start = performance.now();
    const passed = Math.min((time - before) / 1e3, LONGEST_FRAME_S);
    before = time;
    const drawn = await wasm.draw_frame(passed);
    if (drawn & FRAME_DRAWN) {
        const middle = performance.now();
        drawing.replay(wasm.memory.buffer, wasm.drawing_start() >>> 0, wasm.drawing_length());
        postMessage({ title: words(wasm.title()), now: wasm.now(), isPlaying: Boolean(drawn & FRAME_PLAYING), frame: [middle - start, performance.now() - middle] });
    }
    if (drawn & FRAME_MORE) wantFrame();
    else if (!(drawn & FRAME_CLOSED)) {
        clearTimeout(idle);
        idle = setTimeout(wantFrame, IDLE_MS); /* the turning-point search may have new results */
    }
}

function wantFrame() {
    if (!isWaiting) {
        isWaiting = true;
        requestAnimationFrame(time => inTurn(() => frame(time)));
    }
}

/* ---- Messages from the page ---- */

/** @param {string} node @param {number} seconds @param {string} text */
function onPrint(node, seconds, text) {
    if (programsPrinted.length > MOST_PRINTED) return;
    programsPrinted += text.trimEnd().split('\n').map(line => `${seconds.toFixed(3)} s  ${node}  ${line.slice(0, MOST_PRINTED)}\n`).join('');
    if (programsPrinted.length > MOST_PRINTED) programsPrinted += '(The rest is left out.)\n';
}

/** What a function returns goes back to the page, if the message has the number of a call. @type {Record<string, (message: any) => unknown>} */
const answers = {
    async begin({ module, scenarios, program }) {
        for (const [path, content] of Object.entries(scenarios)) files.set(path, encoder.encode(content));
        const host = {
            memory: () => wasm.memory,
            files,
            print: (/** @type {number} */ _file, /** @type {string} */ text) => { printed += text; },
            saved: (/** @type {string} */ path, /** @type {Uint8Array} */ content) => postMessage({ saved: path, content }),
        };
        const instance = await WebAssembly.instantiate(/** @type {WebAssembly.Module} */ (module), {
            wasi_snapshot_preview1: wasi(host),
            page,
            programs: programs({ memory: host.memory, files, text: program, evaluate, onRun: postMessage, onPrint, turn, onRejection }),
        });
        wasm = callable(instance.exports, needsWaiting(program));
        wasm._initialize();
    },
    widen: () => call('widen_room'),
    call: async ({ name, values }) => words(await call(name, ...values)),
    async open({ path, text, sets, seed }) {
        const status = await call('open_scenario', path, text, sets, seed);
        return { errors: status === 0 ? '' : words(await call('last_words')), printed: programsPrinted };
    },

    /* A gallery. */
    async fillGallery({ ms }) {
        const until = performance.now() + ms;
        while (await call('gallery_step')) if (performance.now() > until) return true;
        return false;
    },
    async drawGallery({ width, scale, isDark }) {
        const drawn = JSON.parse(words(await call('gallery_draw', width, Number(isDark))));
        const canvas = new OffscreenCanvas(1, 1), painter = new Drawing(canvas, new OffscreenCanvas(1, 1), ruler ??= new Ruler());
        painter.resize(width, drawn.height, Math.min(scale, Math.sqrt(MOST_PIXELS / width / drawn.height)));
        painter.replay(wasm.memory.buffer, wasm.drawing_start() >>> 0, wasm.drawing_length());
        return { ...drawn, image: canvas.transferToImageBitmap() };
    },

    /* The race. */
    attachRace({ canvas, above }) {
        raceDrawing = new Drawing(canvas, above, ruler ??= new Ruler());
    },
    inputRace: ({ input, x, y }) => call('race_input', input, x, y),
    async drawRace({ seconds, width, height, pixels, isDark, isStale }) {
        const drawn = JSON.parse(words(await call('race_frame', seconds, width, height, Number(isDark), Number(isStale))));
        const sharpness = Math.min(pixels, Math.sqrt(MOST_PIXELS / width / drawn.height));
        if (drawn.isNew) raceDrawing?.resize(width / drawn.scale, drawn.height / drawn.scale, drawn.scale * sharpness);
        raceDrawing?.replay(wasm.memory.buffer, wasm.drawing_start() >>> 0, wasm.drawing_length());
        return drawn;
    },

    /* The player. */
    attach({ canvas, above }) {
        drawing = new Drawing(canvas, above, ruler ??= new Ruler());
    },
    async size({ width, height, scale, theme }) {
        drawing?.resize(width, height, scale);
        await call('set_size', width, height, theme);
        await frame(performance.now()); /* a resized canvas is black until it is redrawn */
    },
    async input({ name, values }) {
        await call(name, ...values);
        wantFrame();
        if (name !== 'move_to') tellByHand(words(await call('changed_by_hand')));
    },
    findWhy: ({ scenario, seed }) => call('find_why', scenario, encoder.encode(scenario).length, seed),
    async hearWhy({ number, news }) {
        const at = wasm.take_room(news.length) >>> 0;
        new Uint8Array(wasm.memory.buffer).set(news, at);
        await call('hear_why', number, at, news.length);
        wasm.free_room(at);
        wantFrame();
    },
};

/** @param {string} settings */
function tellByHand(settings) {
    if (settings !== byHand) postMessage({ byHand: byHand = settings });
}

onmessage = ({ data }) => inTurn(async () => {
    const answer = await answers[data.do](data);
    if (data.call !== undefined) postMessage({ answers: data.call, answer });
});
