import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';
import { loadBundle } from './load-bundle';

describe('loadBundle', () => {
  const cacheName = `bundle.js.${cachedDataVersionTag()}.cache`;
  let folder: string;

  beforeEach(() => {
    jest.useFakeTimers({ doNotFake: ['nextTick'] });
    folder = mkdtempSync(join(tmpdir(), 'jointly-bundle-'));
    const bundle = '(function (module, require, file, folder) { module.exports = [require("./crop.json"), folder]; })';
    writeFileSync(join(folder, 'bundle.js'), bundle);
    mkdirSync(join(folder, 'app'));
    writeFileSync(join(folder, 'app/crop.json'), '"teff"');
  });
  afterEach(() => jest.useRealTimers());

  function load(): unknown {
    const entry = { filename: join(folder, 'app/main.js') } as NodeJS.Module;
    loadBundle(join(folder, 'bundle.js'), entry);
    return entry.exports;
  }

  it('runs a bundle with the directory of its entry file as its own directory', () => {
    expect(load()).toEqual(['teff', join(folder, 'app')]);
  });

  it('saves the compiled code after the first start only', () => {
    const first = load();
    jest.runAllTimers();
    expect(readdirSync(folder)).toEqual(['app', 'bundle.js', cacheName]);
    expect(load()).toEqual(first);
    expect(jest.getTimerCount()).toBe(0);
  });

  it('replaces a cache of compiled code that V8 rejects', () => {
    writeFileSync(join(folder, cacheName), 'no code');
    expect(load()).toContain('teff');
    jest.runAllTimers();
    expect(readFileSync(join(folder, cacheName), 'utf8')).not.toBe('no code');
  });

  it('saves no compiled code once an option of V8 has changed', () => {
    load();
    setFlagsFromString('--heap-growing-percent=50');
    jest.runAllTimers();
    setFlagsFromString('--heap-growing-percent=0');
    expect(readdirSync(folder)).toEqual(['app', 'bundle.js']);
  });

  it('still runs the bundle if the cache of compiled code can’t be written', () => {
    load();
    rmSync(folder, { recursive: true });
    expect(() => jest.runAllTimers()).not.toThrow();
  });
});
