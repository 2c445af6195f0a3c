/**
 * The WASI functions that the module's C library calls, backed by this machine's files. All files are accessible,
 * because the module is a program that the user started.
 */
import fs from 'node:fs';
import { machinePath } from './paths.js';

const DONE = 0, BAD_FILE = 8, INPUT_OUTPUT = 29;
/** @type {Record<string, number>} */
const ERRORS = {
    EACCES: 2, EAGAIN: 6, EBADF: BAD_FILE, EBUSY: 10, EEXIST: 20, EFBIG: 22, EINVAL: 28, EIO: INPUT_OUTPUT, EISDIR: 31, ELOOP: 32,
    EMFILE: 33, ENAMETOOLONG: 37, ENFILE: 41, ENOENT: 44, ENOSPC: 51, ENOSYS: 52, ENOTDIR: 54, ENOTEMPTY: 55, ENOTSUP: 58,
    ENXIO: 60, EPERM: 63, EROFS: 69, ESPIPE: 70, EXDEV: 75,
};
const ROOT = 3; /* the descriptor of "/" */
const KIND_UNKNOWN = 0, KIND_CHARACTERS = 2, KIND_FOLDER = 3, KIND_FILE = 4, KIND_LINK = 7;
const ALL_RIGHTS = 2 ** 30 - 1, RIGHTS_TO_SEEK = 2 ** 2 + 2 ** 5, RIGHT_TO_READ = 2, RIGHT_TO_WRITE = 64;
const OPEN_CREATES = 1, OPEN_FOLDER = 2, OPEN_NEW = 4, OPEN_EMPTIES = 8, FLAG_APPENDS = 1, FOLLOWS_LINKS = 1;
const ENTRY_BYTES = 24, PAUSE_MS = 5;

const pause = new Int32Array(new SharedArrayBuffer(4));

/** The module called exit(). */
export class Exit extends Error {
    /** @param {number} status */
    constructor(status) {
        super(`exit ${status}`);
        this.status = status;
    }
}

/** Retries on EAGAIN, which a pipe or terminal returns if another process has made it non-blocking.
 * @template T @param {() => T} action */
function patiently(action) {
    for (;;) {
        try {
            return action();
        } catch (error) {
            if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EAGAIN') throw error;
            Atomics.wait(pause, 0, 0, PAUSE_MS);
        }
    }
}

/** @param {number} file @param {Uint8Array} bytes @param {number} [at] */
export function writeAll(file, bytes, at) {
    for (let done = 0; done < bytes.length;) {
        done += patiently(() => fs.writeSync(file, bytes, done, bytes.length - done, at === undefined ? null : at + done));
    }
    return bytes.length;
}

/** @param {fs.Stats | fs.Dirent} status */
const kindOf = status => status.isDirectory() ? KIND_FOLDER : status.isFile() ? KIND_FILE : status.isSymbolicLink() ? KIND_LINK
    : status.isCharacterDevice() ? KIND_CHARACTERS : KIND_UNKNOWN;

/**
 * @typedef {object} Host
 * @property {() => WebAssembly.Memory} memory
 * @property {string[]} args
 * @property {string[]} environment "NAME=value"
 * @property {(file: number) => boolean} isTerminal
 * @property {(file: number, at: number, length: number) => void} writeTerminal
 */

/**
 * @param {Host} host
 * @returns {WebAssembly.ModuleImports}
 */
export function wasi(host) {
    const encoder = new TextEncoder(), decoder = new TextDecoder();
    /** `at` is undefined for files that cannot seek.
     * @type {Map<number, {file: number, at: number | undefined, appends: boolean, path: string, entries?: fs.Dirent[]}>} */
    const open = new Map([0, 1, 2].map(file => [file, { file, at: undefined, appends: false, path: '' }]));

    /** @param {number} at @param {number} length */
    const bytes = (at, length) => new Uint8Array(host.memory().buffer, at, length);
    const numbers = () => new DataView(host.memory().buffer);
    /** @param {number} at @param {number} length */
    const path = (at, length) => machinePath(decoder.decode(bytes(at, length)), process.platform);
    /** @param {number} at @param {number} value */
    const putWord = (at, value) => numbers().setUint32(at, value, true);
    /** @param {number} at @param {number | bigint} value */
    const putLong = (at, value) => numbers().setBigUint64(at, BigInt(value), true);

    /** @param {number} number */
    function fileOf(number) {
        const found = open.get(number);
        if (!found) throw Object.assign(new Error('no such file'), { code: 'EBADF' });
        return found;
    }
    /** @param {number} at @param {fs.Stats} status */
    function putStatus(at, status) {
        bytes(at, 64).fill(0);
        putLong(at, Math.max(0, Math.trunc(status.dev)));
        putLong(at + 8, Math.max(0, Math.trunc(status.ino)));
        numbers().setUint8(at + 16, kindOf(status));
        putLong(at + 24, status.nlink);
        putLong(at + 32, status.size);
        [status.atimeMs, status.mtimeMs, status.ctimeMs].forEach((time, i) =>
            putLong(at + 40 + 8 * i, BigInt(Math.max(0, Math.trunc(time))) * 1000000n));
    }
    /** Calls `use` for each buffer of a read or write, until one is only partly transferred.
     * @param {number} parts @param {number} count @param {number} out @param {(at: number, length: number) => number} use */
    function eachPart(parts, count, out, use) {
        let all = 0;
        for (let i = 0; i < count; i++) {
            const at = numbers().getUint32(parts + 8 * i, true), length = numbers().getUint32(parts + 8 * i + 4, true);
            const done = length > 0 ? use(at, length) : 0;
            all += done;
            if (done < length) break;
        }
        putWord(out, all);
    }
    /** @param {string[]} texts @param {number} places @param {number} at */
    function putTexts(texts, places, at) {
        for (const text of texts) {
            const encoded = encoder.encode(`${text}\0`);
            putWord(places, at);
            bytes(at, encoded.length).set(encoded);
            places += 4;
            at += encoded.length;
        }
    }
    /** @param {string[]} texts @param {number} count @param {number} size */
    function putSizes(texts, count, size) {
        putWord(count, texts.length);
        putWord(size, texts.reduce((sum, text) => sum + encoder.encode(text).length + 1, 0));
    }
    /** @param {number} file @param {number} at @param {number} length @param {number | undefined} place */
    function read(file, at, length, place) {
        try {
            return patiently(() => fs.readSync(file, bytes(at, length), 0, length, place ?? null));
        } catch (error) {
            if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EOF') return 0; /* a closed pipe on Windows */
            throw error;
        }
    }

    /** @type {Record<string, (...words: number[]) => number | void>} */
    const calls = {
        args_sizes_get: (count, size) => putSizes(host.args, count, size),
        args_get: (places, at) => putTexts(host.args, places, at),
        environ_sizes_get: (count, size) => putSizes(host.environment, count, size),
        environ_get: (places, at) => putTexts(host.environment, places, at),
        proc_exit(status) {
            throw new Exit(status);
        },
        clock_time_get(clock, _precision, out) {
            putLong(out, clock === 0 ? BigInt(Date.now()) * 1000000n : process.hrtime.bigint());
        },

        fd_prestat_get(number, out) {
            if (number !== ROOT) return BAD_FILE;
            putWord(out, 0);
            putWord(out + 4, 1);
            return DONE;
        },
        fd_prestat_dir_name(_number, at) {
            bytes(at, 1)[0] = '/'.charCodeAt(0);
        },
        fd_fdstat_get(number, out) {
            const kind = number === ROOT ? KIND_FOLDER : host.isTerminal(number) ? KIND_CHARACTERS
                : kindOf(fs.fstatSync(fileOf(number).file));
            const rights = host.isTerminal(number) ? ALL_RIGHTS - RIGHTS_TO_SEEK : ALL_RIGHTS;
            bytes(out, 24).fill(0);
            numbers().setUint8(out, kind);
            numbers().setUint16(out + 2, open.get(number)?.appends ? FLAG_APPENDS : 0, true);
            putLong(out + 8, rights);
            putLong(out + 16, rights);
        },
        fd_fdstat_set_flags() {},
        fd_pread: () => ERRORS.ENOSYS, /* only needed for in-memory files, which are not used here */
        fd_read(number, parts, count, out) {
            const file = fileOf(number);
            eachPart(parts, count, out, (at, length) => {
                const done = read(file.file, at, length, file.at);
                if (file.at !== undefined) file.at += done;
                return done;
            });
        },
        fd_write(number, parts, count, out) {
            const file = fileOf(number);
            eachPart(parts, count, out, (at, length) => {
                if (host.isTerminal(number)) {
                    host.writeTerminal(number, at, length);
                    return length;
                }
                const done = writeAll(file.file, bytes(at, length), file.appends ? undefined : file.at);
                if (file.at !== undefined) file.at += done;
                return done;
            });
        },
        fd_seek(number, offset, from, out) {
            const file = fileOf(number);
            if (file.at === undefined) return ERRORS.ESPIPE;
            file.at = offset + (from === 0 ? 0 : from === 1 ? file.at : fs.fstatSync(file.file).size);
            putLong(out, file.at);
            return DONE;
        },
        fd_sync: number => fs.fsyncSync(fileOf(number).file),
        fd_close(number) {
            const { file } = fileOf(number);
            open.delete(number);
            if (file > 2) fs.closeSync(file);
        },
        fd_readdir(number, at, room, cookie, out) {
            const folder = fileOf(number);
            folder.entries ??= fs.readdirSync(folder.path, { withFileTypes: true });
            let used = 0;
            for (let i = cookie; i < folder.entries.length && used < room; i++) {
                const name = encoder.encode(folder.entries[i].name), entry = new Uint8Array(ENTRY_BYTES + name.length);
                const view = new DataView(entry.buffer);
                view.setBigUint64(0, BigInt(i + 1), true);
                view.setUint32(16, name.length, true);
                view.setUint8(20, kindOf(folder.entries[i]));
                entry.set(name, ENTRY_BYTES);
                bytes(at + used, Math.min(entry.length, room - used)).set(entry.subarray(0, room - used));
                /* a full buffer makes the caller retry with a larger one */
                used += Math.min(entry.length, room - used);
            }
            putWord(out, used);
        },

        path_open(_folder, _follows, at, length, flags, rights, _inherited, fileFlags, out) {
            const name = path(at, length), appends = (fileFlags & FLAG_APPENDS) !== 0;
            const isRead = (rights & RIGHT_TO_READ) !== 0, isWritten = (rights & RIGHT_TO_WRITE) !== 0;
            const { O_RDONLY, O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND } = fs.constants;
            const isStream = process.platform === 'win32' && name === '/dev/stdin';
            const isFolder = !isWritten && !isStream && !!fs.statSync(name, { throwIfNoEntry: false })?.isDirectory();
            if ((flags & OPEN_FOLDER) && !isFolder) return fs.existsSync(name) ? ERRORS.ENOTDIR : ERRORS.ENOENT;
            /* Windows cannot open folders, so this opens Node's own executable as a placeholder. */
            const file = isStream ? 0 : fs.openSync(isFolder && process.platform === 'win32' ? process.execPath : name,
                (isWritten && isRead ? O_RDWR : isWritten ? O_WRONLY : O_RDONLY) | (flags & OPEN_CREATES ? O_CREAT : 0) |
                (flags & OPEN_NEW ? O_EXCL : 0) | (flags & OPEN_EMPTIES ? O_TRUNC : 0) | (appends ? O_APPEND : 0), 0o666);
            const number = Math.max(ROOT, ...open.keys()) + 1, status = fs.fstatSync(file);
            open.set(number, { file, at: status.isFile() ? 0 : undefined, appends, path: name });
            putWord(out, number);
            return DONE;
        },
        path_filestat_get(_folder, follows, at, length, out) {
            putStatus(out, (follows & FOLLOWS_LINKS ? fs.statSync : fs.lstatSync)(path(at, length)));
        },
        path_create_directory: (_folder, at, length) => fs.mkdirSync(path(at, length)),
        path_remove_directory: (_folder, at, length) => fs.rmdirSync(path(at, length)),
        path_unlink_file: (_folder, at, length) => fs.unlinkSync(path(at, length)),
        path_rename(_folder, from, fromLength, _toFolder, to, toLength) { // WASI has no modes, so it is kept here
            const old = fs.statSync(path(to, toLength), { throwIfNoEntry: false });
            if (old?.isFile()) {
                fs.chmodSync(path(from, fromLength), old.mode & 0o777);
            }
            fs.renameSync(path(from, fromLength), path(to, toLength));
        },
    };
    return Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, answering(call)]));
}

/**
 * Wraps a call: converts 64-bit numbers (BigInt) and addresses from 2 GiB on (negative), and maps errors to WASI codes.
 * @param {(...words: number[]) => number | void} call
 */
function answering(call) {
    return (/** @type {(number | bigint)[]} */ ...words) => {
        try {
            return call(...words.map(word => typeof word === 'bigint' ? Number(word) : word >>> 0)) ?? DONE;
        } catch (error) {
            const code = /** @type {NodeJS.ErrnoException} */ (error).code;
            /* EPIPE: the reader is gone */
            if (code === undefined || code === 'EPIPE' || !/^E[A-Z]+$/.test(code)) throw error;
            return ERRORS[code] ?? INPUT_OUTPUT;
        }
    };
}
