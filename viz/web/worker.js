/**
 * The laboratory in a worker: holds the module, handles the page's messages, and draws on the page's canvas. The page
 * starts a worker for each scenario that it opens, so it never blocks, and it stops a run by terminating the worker.
 */
import { Drawing, Ruler } from './drawing.js';
import { wasi } from './files.js';
import {
    clearTimeout, evaluate, onRejection, performance, postMessage, requestAnimationFrame, setTimeout, TextDecoder, TextEncoder, turn,
} from './own.js';
import { needsWaiting, programs } from './programs.js';

/**
 * @typedef {object} Exports The functions that window.c and why_worker.c export.
 * @property {WebAssembly.Memory} memory
 * @property {() => void} _initialize
 * @property {(bytes: number) => number} take_room
 * @property {(at: number) => void} free_room
 * @property {(path: number, text: number, sets: number) => number} check_scenario
 * @property {(path: number, text: number, sets: number, seed: number) => number} open_scenario
 * @property {() => number} last_words
 * @property {(width: number, height: number, theme: number) => void} set_size
 * @property {(key: number) => void} press_key
 * @property {(character: number) => void} type_character
 * @property {(x: number, y: number) => void} click_at
 * @property {(x: number, y: number) => void} move_to
 * @property {() => void} release
 * @property {(x: number, y: number, steps: number) => void} turn_wheel
 * @property {(seconds: number) => void} seek
 * @property {(seconds: number) => number} draw_frame
 * @property {() => number} drawing_start
 * @property {() => number} drawing_length
 * @property {() => number} title
 * @property {() => number} now
 * @property {() => number} trace
 * @property {() => number} describe
 * @property {() => number} language
 * @property {() => number} names
 * @property {(path: number, text: number) => number} compare
 * @property {(typed: number) => number} compare_guess
 * @property {(path: number, text: number) => number} open_challenge
 * @property {(options: number) => number} try_design
 * @property {(width: number) => number} draw_difference
 * @property {(number: number, news: number, length: number) => void} hear_why
 * @property {(text: number, length: number, seed: number) => void} find_why
 */

const FRAME_DRAWN = 1, FRAME_MORE = 2;
const IDLE_MS = 100, PROGRESS_MS = 100, LONGEST_FRAME_S = 0.25;

const encoder = new TextEncoder(), decoder = new TextDecoder();
/** @type {Exports} */
let wasm;
/** @type {Ruler} */
let ruler;
/** @type {Drawing | undefined} */
let drawing;
/** @type {Map<string, Uint8Array>} */
const files = new Map();
let pictureWidth = 800; /* width of the picture beside the answer */
let printed = ''; /* the last output of a run that made the module exit */

/* ---- Texts in the module's memory ---- */

/** @param {number} at @param {number} length */
const textAt = (at, length) => decoder.decode(new Uint8Array(wasm.memory.buffer, at >>> 0, length));

/** Reads a NUL-terminated string. @param {number} at */
function words(at) {
    const bytes = new Uint8Array(wasm.memory.buffer), start = at >>> 0;
    return decoder.decode(bytes.subarray(start, bytes.indexOf(0, start)));
}

/** Copies strings into the module's memory for the duration of a call.
 * @template T @param {string[]} texts @param {(...places: number[]) => T | Promise<T>} call */
async function withTexts(texts, call) {
    const places = texts.map(text => {
        const bytes = encoder.encode(text), at = wasm.take_room(bytes.length + 1) >>> 0;
        new Uint8Array(wasm.memory.buffer).set(bytes, at);
        return at;
    });
    try {
        return await call(...places);
    } finally {
        places.forEach(at => wasm.free_room(at));
    }
}

/* ---- Functions that the module imports (page.h) ---- */

let toldAt = 0;

const page = {
    measure: (/** @type {number} */ style, /** @type {number} */ at, /** @type {number} */ length) =>
        ruler.width(style, textAt(at, length)),
    progress(/** @type {number} */ share, /** @type {number} */ events) {
        if (performance.now() - toldAt > PROGRESS_MS || share >= 1) {
            toldAt = performance.now();
            postMessage({ progress: share, events });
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
 * These exports run the simulation, so they may have to wait for a program's promises. The module is suspended
 * meanwhile and must not be called, so the worker queues all its work.
 */
const SIMULATING = new Set(/** @type {(keyof Exports)[]} */ ([
    'open_scenario', 'press_key', 'type_character', 'click_at', 'move_to', 'release', 'turn_wheel', 'seek', 'draw_frame', 'compare',
    'find_why', 'open_challenge', 'try_design',
]));

/** @param {WebAssembly.Exports} exports @param {boolean} isWaiting @returns {Exports} */
function callable(exports, isWaiting) {
    const entries = Object.entries(exports).map(([name, value]) => [name, isWaiting && SIMULATING.has(/** @type {any} */ (name))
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
            postMessage({ failed: printed.trim() || String(error) });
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
        postMessage({ title: words(wasm.title()), now: wasm.now(), frame: [middle - start, performance.now() - middle] });
    }
    if (drawn & FRAME_MORE) wantFrame();
    else {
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

/** @type {Record<string, (message: any) => unknown>} */
const answers = {
    async begin({ module, scenarios, program, canvas, above }) {
        for (const [path, content] of Object.entries(scenarios)) files.set(path, encoder.encode(content));
        const host = {
            memory: () => wasm.memory,
            files,
            print: (/** @type {number} */ _file, /** @type {string} */ text) => { printed += text; },
            saved: (/** @type {string} */ path, /** @type {Uint8Array} */ bytes) =>
                postMessage({ saved: path, content: decoder.decode(bytes) }),
        };
        const instance = await WebAssembly.instantiate(/** @type {WebAssembly.Module} */ (module), {
            wasi_snapshot_preview1: wasi(host),
            page,
            programs: programs({ memory: host.memory, files, text: program, evaluate, onRun: postMessage, turn, onRejection }),
        });
        wasm = callable(instance.exports, needsWaiting(program));
        wasm._initialize();
        if (canvas) {
            ruler = new Ruler();
            drawing = new Drawing(canvas, above, ruler);
        }
    },
    async size({ width, height, scale, theme, picture }) {
        pictureWidth = picture;
        drawing?.resize(width, height, scale);
        wasm.set_size(width, height, theme);
        if (drawing) await frame(performance.now()); /* a resized canvas is black until it is redrawn */
    },
    async check({ path, text, sets }) {
        postMessage({ checked: await withTexts([path, text, sets], (...at) => words(wasm.check_scenario(at[0], at[1], at[2]))) });
    },
    teach: () => postMessage({ language: words(wasm.language()), names: words(wasm.names()) }),
    async open({ path, text, sets, seed, at, isCompared }) {
        const status = await withTexts([path, text, sets, seed], (...places) =>
            wasm.open_scenario(places[0], places[1], places[2], places[3]));
        const errors = status === 0 ? '' : words(wasm.last_words());
        if (status === 0 && at !== undefined) await wasm.seek(at);
        if (status === 0 && drawing) await frame(before = performance.now());
        const told = { opened: status, errors, trace: words(wasm.trace()) };
        if (status !== 0) {
            postMessage(told);
            return;
        }
        /* The picture is sent first, because finding the changed metrics needs a run of the original scenario. */
        postMessage({ ...told, about: JSON.parse(words(wasm.describe())) });
        if (sets !== '' && isCompared) {
            const moved = await withTexts([path, text], async (...places) => words(await wasm.compare(places[0], places[1])));
            const picture = moved === '' ? '' : words(wasm.draw_difference(pictureWidth));
            postMessage({ moved: moved === '' ? undefined : JSON.parse(moved), picture });
        }
    },
    guess: async ({ typed }) => postMessage({ guessed: await withTexts([typed], at => words(wasm.compare_guess(at))) }),
    openChallenge: async ({ path, text }) => postMessage({
        practice: JSON.parse(await withTexts([path, text], async (...at) => words(await wasm.open_challenge(at[0], at[1])))),
    }),
    tryDesign: async ({ options }) => postMessage({
        practice: JSON.parse(await withTexts([options], async at => words(await wasm.try_design(at)))),
    }),
    press: ({ key }) => wasm.press_key(key),
    type: ({ character }) => wasm.type_character(character),
    click: ({ x, y }) => wasm.click_at(x, y),
    move: ({ x, y }) => wasm.move_to(x, y),
    release: () => wasm.release(),
    wheel: ({ x, y, steps }) => wasm.turn_wheel(x, y, steps),
    seek: ({ at }) => wasm.seek(at),
    findWhy: ({ scenario, seed }) => withTexts([scenario, seed], (text, seedAt) =>
        wasm.find_why(text, encoder.encode(scenario).length, seedAt)),
    hearWhy({ number, news }) {
        const at = wasm.take_room(news.length) >>> 0;
        new Uint8Array(wasm.memory.buffer).set(news, at);
        wasm.hear_why(number, at, news.length);
        wasm.free_room(at);
    },
};

onmessage = ({ data }) => inTurn(async () => {
    await answers[data.do](data);
    if (wasm && drawing) wantFrame();
});
