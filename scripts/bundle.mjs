// Joins the sources of the server, the command line, their threads and the pages into one file each, together with the
// packages that they need. Otherwise, Node would have to find, read and compile some 2,700 small files at every start.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, extname, join, parse, posix, relative, resolve } from 'node:path';
import { build, transform } from 'esbuild';
import { bundleFolder, outputOf } from './compile.mjs';

const [{ jsc, module }] = JSON.parse(readFileSync('.swcrc', 'utf8'));

const language = {
  target: 'node26',
  jsx: 'automatic',
  jsxImportSource: 'preact',
  tsconfigRaw: { compilerOptions: { baseUrl: '.', paths: jsc.paths, useDefineForClassFields: false } },
};

/** Packages that are loaded when they are first used. Three others are too, but every start uses them. */
const loadedLater = module.lazy.filter((name) => !['es-toolkit', 'jose', 'kysely'].includes(name));

/** Packages that Nest and Mercurius load only if an application uses them. */
const unused = [
  '@apollo/subgraph',
  '@fastify/multipart',
  '@fastify/view',
  '@mercuriusjs/gateway',
  '@nestjs/microservices',
  '@nestjs/platform-express',
  '@nestjs/websockets',
  'class-transformer/storage',
  'ts-morph',
];

/** Nest needs the types of decorated parameters, which only swc writes. */
async function compileDecorators(source) {
  const swc = await import('@swc/core');
  const { target, parser } = jsc;
  return (await swc.transform(source, { swcrc: false, jsc: { target, parser, transform: jsc.transform } })).code;
}

/** Errors and GraphQL types are named after their classes. Other files don't keep their names, which saves memory. */
async function compileClasses(source, loader) {
  const hasDecorators = /^\s*@[A-Z(]/m.test(source);
  const withoutDecorators = hasDecorators ? await compileDecorators(source) : source;
  const { code } = await transform(withoutDecorators, { ...language, loader, keepNames: true });
  // esbuild would also name each arrow function whenever one is made, which is slow. Those have no prototype, so its
  // helper is patched to skip whatever has none. In the replacement, `$&` stands for the text that was found.
  const namingClasses = code.replace('var __name = (target, value) => ', '$&!target.prototype ? target : ');
  if (namingClasses === code && code.includes('__name(')) throw new Error('esbuild has changed its helper __name.');
  return namingClasses;
}

/**
 * In a bundle, `__dirname` is the folder of its entry. The code also starts threads and reads files by their place,
 * so this puts the folder of each original file there. @param folder the folder of the entry's source
 */
const ownSources = (folder) => ({
  name: 'own-sources',
  setup: (bundler) =>
    bundler.onLoad({ filter: /\.tsx?$/ }, async ({ path }) => {
      const ownFolder = `require('node:path').join(__dirname, ${JSON.stringify(relative(folder, dirname(path)))})`;
      const source = readFileSync(path, 'utf8').replaceAll('__dirname', ownFolder);
      const loader = extname(path).slice(1);
      const hasClasses = /\bclass [A-Z]/.test(source);
      return { contents: hasClasses ? await compileClasses(source, loader) : source, loader };
    }),
});

/** A module that loads a package when one of its exports is read. esbuild copies a module, but keeps its prototype. */
const lazyModule = (name) => `
  let loaded;
  function get(_, key) {
    if (key === '__esModule') return true;
    loaded ??= require(${JSON.stringify(name)});
    return key === 'default' && !loaded.__esModule ? loaded : loaded[key];
  }
  module.exports = Object.create(new Proxy({}, { get }));`;

const lazyPackages = {
  name: 'lazy-packages',
  setup(bundler) {
    const filter = new RegExp(`^(${loadedLater.join('|')})$`);
    bundler.onResolve({ filter }, ({ path, importer }) =>
      /\.tsx?$/.test(importer) ? { path, namespace: 'lazy' } : { path, external: true },
    );
    bundler.onLoad({ filter, namespace: 'lazy' }, ({ path }) => ({ contents: lazyModule(path) }));
  },
};

/** Parts of packages that are loaded at every start, although Jointly never calls them. */
const neverCalled =
  /[\\/](class-validator[\\/].*IsPhoneNumber|(tinyglobby[\\/]dist|chokidar|@fastify[\\/]static)[\\/]index)\.[cm]?js$/;

const withoutNeedlessLoads = {
  name: 'needless-loads',
  setup(bundle) {
    bundle.onLoad({ filter: neverCalled }, () => ({ contents: 'module.exports = {};', loader: 'js' }));
    // With a `require` of its own, this package would load a second class-validator from 250 files.
    bundle.onLoad({ filter: /[\\/]mapped-types[\\/].*\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace('const require = createRequire(import.meta.url);', ''),
    }));
  },
};

/**
 * Escapes all characters beyond ASCII. esbuild leaves them in patterns and comments, and a single one makes the file
 * take twice the memory.
 */
const inAscii = (code) =>
  code.replaceAll(/[\u0080-\uffff]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** A bundle is one function, which load-bundle.ts calls. */
const banner = `(function (module, require, __filename, __dirname) {"use strict";
const bundleUrl = require("node:url").pathToFileURL(__filename).href;`;

async function joinSources(entry) {
  const { outputFiles } = await build({
    ...language,
    entryPoints: [entry],
    bundle: true,
    write: false,
    platform: 'node',
    minifyWhitespace: true,
    mainFields: ['main'],
    // Code from a cache can't call `import()`.
    supported: { 'dynamic-import': false },
    define: { 'import.meta.url': 'bundleUrl', 'process.env.NODE_ENV': '"production"' },
    banner: { js: banner },
    footer: { js: '})' },
    external: ['@graphql-yoga/render-graphiql', ...unused],
    plugins: [ownSources(resolve(dirname(entry))), lazyPackages, withoutNeedlessLoads],
    logLevel: 'warning',
  });
  return inAscii(outputFiles[0].text);
}

/** Replaces the compiled file of a source by one that loads its bundle, unless it does so already. */
export async function bundle(entry) {
  const compiled = readFileSync(outputOf(entry), 'utf8');
  // The pattern finds the bundle's file name in the loader that is written below.
  const currentBundle = /\.loadBundle\(.*\/([\w.]+)'/.exec(compiled)?.[1];
  if (currentBundle && existsSync(join(bundleFolder, currentBundle))) return;
  const code = await joinSources(entry);
  const name = `${parse(entry).name}.${createHash('sha256').update(code).digest('hex').slice(0, 12)}.js`;
  mkdirSync(bundleFolder, { recursive: true });
  writeFileSync(join(bundleFolder, name), code);
  const root = posix.relative(posix.dirname(`dist/${entry}`), '.');
  const loader = `require('${root}/dist/libs/installation/src/load-bundle.js')`;
  const hashbang = /^#!.*\n/.exec(compiled)?.[0] ?? '';
  writeFileSync(
    outputOf(entry),
    `${hashbang}${loader}.loadBundle(require.resolve('${root}/${bundleFolder}/${name}'), module);\n`,
  );
}
