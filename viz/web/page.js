/**
 * The page: forwards user input to a worker that runs the laboratory, and shows its replies. Everything that the page
 * knows about scenarios and metrics comes from that worker.
 */

import { element, showControls } from './controls.js';
import { Editing, offerTemplates, problemsOf } from './editing.js';
import { programProblems, syntaxProblems, Watch } from './program.js';
import { Practice, readProgress } from './practice.js';

/**
 * @typedef {import('./controls.js').Control} Control
 * @typedef {{name: string, label: string, before: string, after: string, direction: string}} Moved
 */

const KEYS = /** @type {Record<string, number>} */ (JSON.parse('@KEYS@'));
const SPECIAL_KEYS = /** @type {Record<string, string>} */ ({
    ArrowRight: 'FORTH', ArrowLeft: 'BACK', Tab: 'SWITCH', ArrowUp: 'CAUSE', ArrowDown: 'EFFECT', F1: 'HELP',
    Enter: 'ENTER', Backspace: 'ERASE', Delete: 'ERASE', Escape: 'ESCAPE',
});
const CHECK_MS = 250, FIRST_MOVED = 6 /* must match page.css */;

/** @template {HTMLElement} T @param {string} id @returns {T} */
const $ = id => /** @type {T} */ (document.getElementById(id));
const darkness = matchMedia('(prefers-color-scheme: dark)');

/** The displayed scenario, and the user's changes to it. */
const state = {
    path: '', text: '',
    /** @type {Map<string, string>} */
    sets: new Map(),
    seed: '',
    hasControls: false, /* controls exist for this text; they are kept while their values change */
    program: '', /* the code that runs on the nodes of model "program" */
    isStrange: false, /* the program came from a link, and the user has not allowed it yet */
    answered: '', /* the path of the scenario whose answer was shown last */
};

/** @type {WebAssembly.Module} */
let wasm;
/** @type {Record<string, string>} */
let files;
/** @type {string} */
let workerAddress;
/** @type {Editing} */
let editing;
/** @type {Editing} */
let programming;
let firstProgram = ''; /* the starter program */
/** @type {Practice} */
let practice;

/* ---- Packing ---- */

/** @param {string} base64 */
const bytesOf = base64 => Uint8Array.from(atob(base64.replace(/-/g, '+').replace(/_/g, '/')), letter => letter.charCodeAt(0));
/** @param {BlobPart} bytes @param {'gzip' | 'deflate-raw'} way */
const unpack = (bytes, way) => new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream(way)));
/** Compresses and encodes text for a URL. @param {string} text */
async function pack(text) {
    const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
    let letters = '';
    bytes.forEach(byte => { letters += String.fromCharCode(byte); });
    return btoa(letters).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

/* ---- The worker ---- */

class Laboratory {
    constructor() {
        this.worker = new Worker(workerAddress);
        this.canvases = ['below', 'above'].map(name => {
            const canvas = document.createElement('canvas');
            canvas.className = name;
            $('stage').append(canvas);
            return canvas;
        });
        const [below] = this.canvases;
        below.tabIndex = 0;
        below.setAttribute('role', 'application');
        below.setAttribute('aria-label', 'The run. Space plays, F1 lists the keys.');
        listen(below, this);
        const [canvas, over] = this.canvases.map(one => one.transferControlToOffscreen());
        this.watch = new Watch(node => fail(`The program on ${node} does not come to an end. Is there an endless loop?`));
        this.worker.onmessage = ({ data }) => { if (!this.watch.hear(data)) hear(this, data); };
        this.worker.onerror = event => fail(event.message);
        const { program } = state;
        this.worker.postMessage({ do: 'begin', module: wasm, scenarios: files, program, canvas, above: over }, [canvas, over]);
        this.isBusy = false;
        this.isLate = false; /* the state has changed since the current run began */
        /** @type {Map<number, Worker>} */
        this.searches = new Map();
        this.fit();
    }
    /** @param {string} what @param {object} [more] */
    tell(what, more) {
        this.worker.postMessage({ do: what, ...more });
    }
    fit() {
        const { clientWidth: width, clientHeight: height } = $('stage');
        if (width === 0 || height === 0) return; /* not laid out */
        const picture = /** @type {HTMLElement} */ ($('answer').parentElement).clientWidth;
        this.tell('size', { width, height, scale: devicePixelRatio, theme: darkness.matches ? 1 : 0, picture });
    }
    end() {
        this.watch.end();
        this.worker.terminate();
        this.searches.forEach(search => search.terminate());
        this.canvases.forEach(canvas => canvas.remove());
    }
}

/** @type {Laboratory | undefined} */
let laboratory;

const setsText = () => [...state.sets].map(([path, value]) => `${path}=${value}`).join('\n');

/**
 * Runs the current state. If a run is in progress, only the latest change runs after it.
 * @param {number} [at] initial playback time, in seconds
 */
function run(at) {
    if (state.isStrange) {
        showStrange();
        return;
    }
    laboratory ??= new Laboratory();
    if (laboratory.isBusy) {
        laboratory.isLate = true;
        return;
    }
    laboratory.isBusy = true;
    $('stop').hidden = false;
    laboratory.tell('open', { path: state.path, text: state.text, sets: setsText(), seed: state.seed, at, isCompared: $('practice').hidden });
}

/** Shows progress, or hides it if `what` is omitted. @param {string} [what] @param {number} [share] */
function wait(what, share) {
    $('wait').hidden = what === undefined;
    $('doing').textContent = what ?? '';
    const bar = /** @type {HTMLProgressElement} */ ($('share'));
    bar.hidden = false;
    if (share === undefined) bar.removeAttribute('value');
    else bar.value = share;
}

/** @param {string} why */
function fail(why) {
    wait(why);
    $('share').hidden = $('stop').hidden = true;
    laboratory?.end();
    laboratory = undefined;
}

/** @param {Laboratory} from @param {any} news */
function hear(from, news) {
    if (from !== laboratory) return;
    if (news.progress !== undefined) {
        wait(news.progress < 1 ? `${Math.round(news.progress * 100)}% simulated` : 'Checking', news.progress);
    }
    if (news.opened !== undefined) {
        from.isBusy = false;
        wait();
        tellErrors(news.errors);
        document.documentElement.dataset.trace = news.trace;
        if (news.about) describe(news.about);
        else if (state.sets.size === 0) showBroken();
        if (!$('editor').hidden) from.tell('teach');
        if (from.isLate) {
            from.isLate = false;
            run();
        }
    }
    if ('moved' in news) {
        showMoved(news.moved);
        showPicture(news.picture);
    }
    if (news.checked !== undefined) tellErrors(news.checked);
    if (news.guessed !== undefined) hearGuess(news.guessed);
    if (news.language !== undefined) editing.learn(news.language, news.names);
    if (news.saved !== undefined) save(news.saved, news.content);
    if (news.failed !== undefined) fail(news.failed);
    if (news.askWhy !== undefined) findWhy(from, news);
    if (news.forgetWhy !== undefined) {
        from.searches.get(news.forgetWhy)?.terminate();
        from.searches.delete(news.forgetWhy);
    }
}

/** Starts another worker, without a canvas. */
function begin() {
    const worker = new Worker(workerAddress);
    worker.postMessage({ do: 'begin', module: wasm, scenarios: {}, program: state.program });
    return worker;
}

/** Starts a worker that looks for the moment that decided a failure. @param {Laboratory} from @param {any} asked */
function findWhy(from, asked) {
    const search = begin(), watch = new Watch(() => search.terminate());
    from.searches.set(asked.askWhy, search);
    search.onmessage = ({ data }) => {
        if (!watch.hear(data) && data.why) from.tell('hearWhy', { number: asked.askWhy, news: data.why });
    };
    search.postMessage({ do: 'findWhy', scenario: asked.scenario, seed: asked.seed });
}

/* ---- Showing results ---- */

/** @param {string} label */
const capital = label => label[0].toUpperCase() + label.slice(1);

/**
 * @typedef {object} About A scenario's description, from question.c.
 * @property {string} title
 * @property {string} question
 * @property {string} answer
 * @property {string} warnings
 * @property {string} verdict
 * @property {Moved | null} subject
 * @property {string} guess_form how to write a value of the subject
 * @property {Control[]} controls
 * @property {boolean} hasProgram
 * @property {{label: string, words: string, verdict: string}[]} checks
 * @property {string} notes messages about the scenario's program
 */

/** @param {About} about */
function describe(about) {
    $('stage').classList.remove('is-empty');
    $('question').textContent = about.question || about.title;
    $('title').textContent = about.question ? about.title : '';
    document.title = `${about.title} – Spacelike`;
    editing.tell(problemsOf(about.warnings));
    showProgram(about.hasProgram);
    programming.tell(programProblems(about.notes));
    $('note').textContent = wordsOf(about.warnings);
    $('reset').hidden = state.sets.size === 0;
    /** @type {HTMLElement} */ ($('answer').parentElement).classList.toggle('is-short', state.sets.size > 0);
    if (state.sets.size === 0) {
        if (about.answer || !about.subject) $('answer').textContent = about.answer || `It ${about.verdict}.`;
        else $('answer').replaceChildren(`${capital(about.subject.label)}: `, element('b', about.subject.after), '.');
        $('moved').hidden = $('more').hidden = $('difference').hidden = true;
    }
    if (about.hasProgram) showChecks(about);
    else if (!state.hasControls || state.sets.size > 0) askGuess(about);
    if (!state.hasControls) showControls($('controls'), about.controls, state.sets, change);
    state.hasControls = true;
}

/** Shows the verdict of each check on a program, regardless of the scenario's expectations. @param {About} about */
function showChecks(about) {
    showGuess(false);
    $('answer').replaceChildren(...about.checks.map(({ label, words, verdict }) => {
        const row = element('span', undefined, 'check'), isGood = verdict === 'holds';
        row.append(element('b', `${capital(label.replaceAll('-', ' '))}: ${verdict}`, isGood ? 'better' : 'worse'), element('small', capital(words)));
        return row;
    }), element('small', about.answer));
}

/** If the question has a measured answer, asks the user to guess it first. @param {About} about */
function askGuess(about) {
    const isAsked = state.sets.size === 0 && state.answered !== state.path && Boolean(about.question && about.answer && about.subject);
    showGuess(isAsked);
    $('compared').hidden = true;
    $('guess-label').textContent = about.subject ? `${capital(about.subject.label)}:` : '';
    $('guess-note').textContent = '';
    const field = /** @type {HTMLInputElement} */ ($('guessed'));
    field.value = '';
    field.placeholder = about.guess_form.replace(/^.*such as /, '');
    field.ariaLabel = about.guess_form;
}

/** Shows either the form for a guess or the answer. @param {boolean} isAsked */
function showGuess(isAsked) {
    if (!isAsked) state.answered = state.path;
    $('guess').hidden = !isAsked;
    $('answer').hidden = isAsked;
}

/** @param {string} words empty if the guess was not a valid value */
function hearGuess(words) {
    $('guess-note').textContent = words ? '' : `Expected ${$('guessed').ariaLabel}.`;
    if (!words) return;
    $('compared').textContent = words;
    $('compared').hidden = false;
    showGuess(false);
}

/** Called when the text has errors, which the editor shows. */
function showBroken() {
    $('player').hidden = true;
    $('question').textContent = 'This scenario has errors';
    $('title').textContent = $('answer').textContent = $('note').textContent = '';
    showGuess(false);
    $('controls').replaceChildren();
    if ($('editor').hidden) $('edit').click();
}

/** @param {{subject: Moved | null, total: number, moved: Moved[]} | undefined} change */
function showMoved(change) {
    if (!change || state.sets.size === 0) return;
    const { subject, moved, total } = change, answer = $('answer');
    const first = subject ?? moved[0], name = first ? capital(first.label) : '';
    const news = !first ? ['No metric changed by 1% or more.']
        : first.before === first.after ? [`${name}: ${first.after}, as before.`]
            : [`${name}: `, element('b', first.after, first.direction), ' instead of ', element('b', first.before), '.'];
    if ($('program').hidden) answer.replaceChildren(...news); /* otherwise the answer lists the checks */
    const table = $('moved'), head = document.createElement('thead'), body = document.createElement('tbody');
    const titles = document.createElement('tr');
    titles.append(element('th', 'What moved'), element('th', 'before'), element('th', 'now'));
    head.append(titles);
    for (const one of moved) {
        const row = document.createElement('tr'), name = element('td', one.label);
        name.title = one.name;
        row.append(name, element('td', one.before), element('td', one.after, one.direction));
        body.append(row);
    }
    table.replaceChildren(head, body);
    table.hidden = moved.length === 0;
    table.classList.add('is-brief');
    $('more').hidden = moved.length <= FIRST_MOVED;
    $('more').onclick = () => {
        table.classList.remove('is-brief');
        $('more').hidden = true;
        $('note').textContent = total > moved.length ? `and ${total - moved.length} more` : '';
    };
}

/** Shows the picture of the seconds in which the two runs differ. @param {string} svg */
function showPicture(svg) {
    const picture = /** @type {HTMLImageElement} */ ($('difference'));
    picture.hidden = svg === '' || state.sets.size === 0;
    if (!picture.hidden) picture.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
}

/** @param {string} path of a control @param {string | undefined} value undefined restores the scenario's value */
function change(path, value) {
    if (value === undefined) state.sets.delete(path);
    else state.sets.set(path, value);
    run();
}

/** Returns the messages without their lines and columns. @param {string} told */
const wordsOf = told => problemsOf(told).map(one => one.words).join('\n');

/** Shows errors in the text or in a changed control. @param {string} errors */
function tellErrors(errors) {
    editing.tell(problemsOf(errors));
    if (errors && state.sets.size > 0) $('note').textContent = wordsOf(errors);
}

/* ---- The program ---- */

/** @param {boolean} isShown beside the scenario */
function showProgram(isShown) {
    if ($('program').hidden !== isShown) return;
    $('program').hidden = !isShown;
    $('laboratory').classList.toggle('has-program', isShown);
    laboratory?.fit(); /* the picture's width has changed */
    if (isShown) loadEditor(programming);
}

/** The timer for the next syntax check of the program being typed. A run also checks it, and finds more errors. */
let nextCheck = 0;

function checkProgramSoon() {
    clearTimeout(nextCheck);
    const own = nextCheck = setTimeout(async () => {
        const problems = await syntaxProblems(programming.editor.text());
        if (own === nextCheck) programming.tell(problems);
    }, CHECK_MS);
}

/** Runs the program in the editor from the beginning. */
async function runProgram() {
    clearTimeout(nextCheck);
    nextCheck = 0;
    const text = programming.editor.text(), problems = await syntaxProblems(text);
    programming.tell(problems);
    if (problems.length > 0) return;
    trust(text);
    restart();
}

/** Allows this program to run on the nodes. @param {string} text */
function trust(text) {
    Object.assign(state, { program: text, isStrange: false });
    $('allow').hidden = true;
    $('player').hidden = false;
}

/** Discards the program from the last link if the user has not allowed it. */
function forgetStrange() {
    if (!state.isStrange) return;
    trust(firstProgram);
    programming.editor.show(firstProgram);
}

/** Shows a program that came with a link, and asks for permission to run it. */
function showStrange() {
    programming.editor.show(state.program);
    showProgram(true);
    $('question').textContent = 'This link brings a program';
    $('title').textContent = 'Someone else wrote it. If you allow it, it runs here, with no network or storage.';
    $('answer').textContent = '';
    wait();
    $('allow').hidden = false;
    $('player').hidden = true;
}

/* ---- The player ---- */

/** @param {HTMLCanvasElement} canvas @param {Laboratory} owner */
function listen(canvas, owner) {
    /** @param {MouseEvent} event */
    const place = event => {
        const box = canvas.getBoundingClientRect();
        return { x: event.clientX - box.x, y: event.clientY - box.y };
    };
    canvas.onpointerdown = event => {
        canvas.focus();
        canvas.setPointerCapture(event.pointerId);
        owner.tell('click', place(event));
    };
    canvas.onpointermove = event => owner.tell('move', place(event));
    canvas.onpointerup = () => owner.tell('release');
    canvas.onwheel = event => {
        event.preventDefault();
        owner.tell('wheel', { ...place(event), steps: Math.sign(-event.deltaY) });
    };
    canvas.onkeydown = event => {
        const isOwn = event.ctrlKey || event.metaKey || event.altKey || (event.key === 'Tab' && event.shiftKey);
        if (isOwn) return; /* the browser's */
        if (event.key in SPECIAL_KEYS) owner.tell('press', { key: KEYS[SPECIAL_KEYS[event.key]] });
        else if (event.key.length === 1) owner.tell('type', { character: event.key.codePointAt(0) });
        else return;
        event.preventDefault();
    };
}

/** @param {string} path @param {string} content @param {string} [type] */
function save(path, content, type = 'application/json') {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([content], { type }));
    link.download = path.split('/').pop() ?? 'scenario.json';
    link.click();
    URL.revokeObjectURL(link.href);
}

/* ---- Scenarios and links ---- */

/** Shows a challenge as an exercise, and any other scenario in the laboratory. @param {string} path @param {string} text */
async function open(path, text) {
    Object.assign(state, { path, text, seed: '', hasControls: false });
    state.sets.clear();
    editing.editor.show(text);
    /** @type {HTMLSelectElement} */ ($('scenarios')).value = path;
    end();
    practice.close();
    document.body.classList.toggle('is-practice', isChallenge(text));
    $('player').hidden = isChallenge(text);
    if (isChallenge(text) && await practice.open(path, text)) return;
    document.body.classList.remove('is-practice');
    $('player').hidden = false;
    restart();
}

function end() {
    $('stage').classList.add('is-empty');
    laboratory?.end();
    laboratory = undefined;
}

/** Runs the current state in a new laboratory. */
function restart() {
    end();
    wait('Running');
    run();
}

/** @param {string} text */
const isChallenge = text => /"challenge"\s*:\s*\{/.test(text);

/**
 * Plays the moment that decided a design's result.
 * @param {string[]} sets @param {import('./practice.js').Decision} found
 */
function watch(sets, found) {
    state.sets = new Map(sets.map(line => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]));
    state.seed = String(found.seed);
    $('player').hidden = false;
    wait('Running');
    run(found.at_s ?? undefined);
    $('player').scrollIntoView({ behavior: 'smooth' });
}

/** Shows how many of the challenges on this page, or on its site, are solved. */
function showSolved() {
    const listed = document.querySelector('meta[name=challenges]')?.getAttribute('content')?.split(' ');
    const paths = listed ?? Object.keys(files).filter(path => isChallenge(files[path])), progress = readProgress();
    $('solved').textContent = paths.length === 0 ? '' : `${paths.filter(path => progress[path]?.solved).length} of ${paths.length} solved`;
}

/** Builds "#PATH,TEXT,SETS,PROGRAM". Omits what the page already contains, and compresses all but the path. */
async function address() {
    const own = files[state.path] === state.text ? '' : await pack(state.text);
    const sets = setsText() === '' ? '' : await pack(setsText());
    const program = $('program').hidden || state.program === firstProgram ? '' : `,${await pack(state.program)}`;
    return `#${encodeURIComponent(state.path)},${own},${sets}${program}`;
}

async function openAddress() {
    const [path, text, sets, program] = location.hash.slice(1).split(',');
    const strange = program ? await unpack(bytesOf(program), 'deflate-raw').text() : '';
    forgetStrange();
    if (strange !== '' && strange !== state.program) Object.assign(state, { program: strange, isStrange: true });
    const name = decodeURIComponent(path || ''), first = Object.keys(files)[0];
    if (!text && !(name in files)) {
        await open(first, files[first]);
        return;
    }
    await open(name, text ? await unpack(bytesOf(text), 'deflate-raw').text() : files[name]);
    if (sets) {
        for (const line of (await unpack(bytesOf(sets), 'deflate-raw').text()).split('\n')) {
            const at = line.indexOf('=');
            state.sets.set(line.slice(0, at), line.slice(at + 1));
        }
        run();
    }
}

/** @param {Editing} one */
async function loadEditor(one) {
    const packed = $('code-editor').textContent ?? '';
    await one.load(packed === '' ? '' : await unpack(bytesOf(packed), 'gzip').text());
}

/** @param {boolean} isOpen */
async function showEditor(isOpen) {
    $('editor').hidden = !isOpen;
    $('edit').setAttribute('aria-expanded', String(isOpen));
    $('edit').textContent = isOpen ? 'Close the editor' : 'Edit the scenario';
    if (!isOpen) return;
    laboratory?.tell('teach');
    await loadEditor(editing);
}

function connectEditor() {
    let typed = 0;
    editing = new Editing($('text'), $('errors'), () => {
        clearTimeout(typed);
        typed = setTimeout(() => laboratory?.tell('check', { path: state.path, text: editing.editor.text(), sets: '' }), CHECK_MS);
    }, () => $('run').click(), 'scenario');
    offerTemplates($('templates'), JSON.parse($('template-texts').textContent ?? '{}'), open);
    $('edit').onclick = () => showEditor($('editor').hidden);
    $('run').onclick = () => open(state.path, editing.editor.text());
    $('save').onclick = () => save(state.path, editing.editor.text());
}

function connectProgram() {
    programming = new Editing($('code'), $('program-errors'), checkProgramSoon, runProgram, 'program');
    firstProgram = state.program = JSON.parse($('first-program').textContent ?? '""');
    programming.editor.show(firstProgram);
    $('run-program').onclick = $('allow').onclick = runProgram;
    $('save-program').onclick = () => save('node.js', programming.editor.text(), 'text/javascript');
}

function connect() {
    const choice = /** @type {HTMLSelectElement} */ ($('scenarios'));
    Object.keys(files).forEach(path => choice.add(new Option(path.replace(/^scenarios\/|\.json$/g, ''), path)));
    /** @type {HTMLElement} */ (choice.parentElement).hidden = choice.length < 2;
    choice.onchange = () => {
        forgetStrange();
        open(choice.value, files[choice.value]);
    };
    $('reset').onclick = () => open(state.path, state.text);
    $('controls').onsubmit = event => event.preventDefault();
    $('no-guess').onclick = () => showGuess(false);
    $('guess').onsubmit = event => {
        event.preventDefault();
        laboratory?.tell('guess', { typed: /** @type {HTMLInputElement} */ ($('guessed')).value });
    };
    for (const button of $('tools').querySelectorAll('button')) {
        button.onclick = () => laboratory?.tell('press', { key: KEYS[button.dataset.key ?? ''] });
    }
    $('stop').onclick = () => {
        laboratory?.end();
        laboratory = undefined;
        fail('Stopped. To continue, change something or choose a scenario.');
    };
    $('link').onclick = async () => {
        history.replaceState(null, '', await address());
        try {
            await navigator.clipboard.writeText(location.href);
            $('link').textContent = 'Copied';
        } catch {
            $('link').textContent = 'The link is in the address bar';
        }
    };
    onresize = () => laboratory?.fit();
    onhashchange = () => openAddress().catch(error => fail(String(error)));
    darkness.onchange = () => laboratory?.fit();
}

/**
 * The module is embedded in the page, or is a separate file if many pages share it. Once it has loaded, nothing needs
 * the network.
 */
async function compileModule() {
    const { dataset, textContent } = $('module'), policy = document.createElement('meta');
    const source = dataset.address ? await fetch(dataset.address) : unpack(bytesOf(/** @type {string} */ (textContent)), 'gzip');
    const bytes = await source.arrayBuffer();
    policy.httpEquiv = 'Content-Security-Policy';
    policy.content = "connect-src 'none'";
    document.head.append(policy);
    return WebAssembly.compile(bytes);
}

async function start() {
    files = JSON.parse(/** @type {string} */ ($('files').textContent));
    wasm = await compileModule();
    workerAddress = URL.createObjectURL(new Blob([/** @type {string} */ ($('worker').textContent)], { type: 'text/javascript' }));
    connect();
    connectEditor();
    connectProgram();
    practice = new Practice({ begin, watch });
    document.addEventListener('practised', showSolved);
    await openAddress();
}

start().catch(error => fail(String(error)));
