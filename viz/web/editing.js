/**
 * The page's editors for the scenario and the program, their error lists, and the choice of starter scenarios. An
 * editor is a plain textarea until it is first opened. Then CodeMirror replaces it, if the page was built with it
 * (editor/).
 */
import { element } from './controls.js';

/**
 * @typedef {{line: number, column: number, words: string, isWarning: boolean}} Problem
 * @typedef {{title: string, text: string}} Template
 *
 * @typedef {object} Editor As defined in editor/editor.js.
 * @property {() => string} text
 * @property {(text: string) => void} show
 * @property {(problems: Problem[]) => void} mark
 * @property {(line: number) => void} goTo
 * @property {(language: {schema: object, names: object}) => void} learn sets the data for completions
 */

/** @param {HTMLTextAreaElement} field @returns {Editor} */
const plainEditor = field => ({
    text: () => field.value,
    show: text => { field.value = text; },
    mark: () => {}, /* problems appear only in the list below the field */
    goTo(line) {
        const lines = field.value.split('\n'), start = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0);
        field.focus();
        field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    },
    learn: () => {},
});

/**
 * Parses lines such as "raft.json:3:5: found 5; expected text". A line without a position in the text refers to the
 * whole scenario, or to a value set outside the text: "--set 1:5: ...".
 * @param {string} told @returns {Problem[]}
 */
export const problemsOf = told => told.split('\n').filter(Boolean).map(line => {
    const place = line.match(/^.*?:(\d+):(\d+): /);
    const words = place ? line.slice(place[0].length) : line.replace(/^--set \d+:\d+: |^.*?: (?=warning: |note: )/, '');
    return { line: Number(place?.[1] ?? 0), column: Number(place?.[2] ?? 0), words, isWarning: words.startsWith('warning: ') };
});

export class Editing {
    /**
     * @param {HTMLTextAreaElement} field
     * @param {HTMLElement} list shows the engine's errors and warnings
     * @param {() => void} onChange
     * @param {() => void} onRun
     * @param {'scenario' | 'program'} kind of text
     */
    constructor(field, list, onChange, onRun, kind) {
        this.field = field;
        this.list = list;
        this.onChange = onChange;
        this.onRun = onRun;
        this.kind = kind;
        this.editor = plainEditor(field);
        this.isLoaded = false;
        /** @type {{schema: object, names: object} | undefined} */
        this.language = undefined;
        field.oninput = onChange;
    }

    /** @param {string} script source of editor/editor.js; "" if the page was built without it */
    async load(script) {
        if (this.isLoaded || script === '') return;
        this.isLoaded = true;
        const address = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
        const { makeEditor } = await import(address), place = element('div', undefined, 'editor');
        URL.revokeObjectURL(address);
        this.field.after(place);
        const editor = makeEditor(place, this.field.ariaLabel, this.onChange, this.onRun, this.kind);
        editor.show(this.editor.text());
        if (this.language) editor.learn(this.language);
        this.field.hidden = true;
        this.editor = editor;
    }

    /** Takes the schema and the run's names from the engine, as JSON. If the text does not run, the old names stay.
     * @param {string} schema @param {string} names */
    learn(schema, names) {
        this.language = { schema: JSON.parse(schema), names: names === '' ? this.language?.names ?? {} : JSON.parse(names) };
        this.editor.learn(this.language);
    }

    /** @param {Problem[]} problems */
    tell(problems) {
        this.editor.mark(problems.filter(one => one.line > 0));
        this.list.replaceChildren(...problems.map(({ line, words }) => {
            const item = element('li', line > 0 ? undefined : words);
            if (line > 0) {
                const go = element('button');
                go.append(element('u', `Line ${line}`), `: ${words}`);
                go.onclick = () => this.editor.goTo(line);
                item.append(go);
            }
            return item;
        }));
    }
}

/** Fills the menu of starter scenarios. @param {HTMLSelectElement} choice @param {Record<string, Template>} templates
 * @param {(name: string, text: string) => void} open */
export function offerTemplates(choice, templates, open) {
    for (const [name, { title }] of Object.entries(templates)) choice.add(new Option(title, name));
    choice.onchange = () => {
        open(`${choice.value}.json`, templates[choice.value].text);
        choice.value = '';
    };
}
