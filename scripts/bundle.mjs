// Joins the built files of the server, of its projections' thread and of the pages into one file each, together with the
// packages that they need. Otherwise, a server would use twice as much processor time to start, since Node would have to
// find, read and compile some 2,700 small files.
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, relative, resolve } from 'node:path';
import { build } from 'esbuild';

const [{ module }] = JSON.parse(readFileSync('.swcrc', 'utf8'));

/** Packages that are loaded when they are first used. `es-toolkit` and `kysely` are too, but every start uses them. */
const loadedLater = module.lazy.filter((name) => name !== 'es-toolkit' && name !== 'kysely');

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

/**
 * In the joined file, `__dirname` is the folder of that file. The code also starts threads and reads files by their place,
 * so this puts the folder of each original file there. @param folder the folder of the joined file
 */
const withOriginalFolders = (folder) => ({
  name: 'original-folders',
  setup: (bundle) =>
    bundle.onLoad({ filter: /[\\/]dist[\\/](apps|libs)[\\/].*\.js$/ }, async ({ path }) => {
      const own = `require('node:path').join(__dirname, ${JSON.stringify(relative(folder, dirname(path)))})`;
      return { contents: (await readFile(path, 'utf8')).replaceAll('__dirname', own) };
    }),
});

/** Parts of packages that are loaded at every start, although Jointly never calls them. */
const neverCalled = /[\\/](class-validator[\\/].*IsPhoneNumber|tinyglobby[\\/]dist[\\/]index)\.[cm]?js$/;

const withoutNeedlessLoads = {
  name: 'needless-loads',
  setup(bundle) {
    bundle.onLoad({ filter: neverCalled }, () => ({ contents: 'module.exports = {};', loader: 'js' }));
    // With a `require` of its own, this package would load a second class-validator from 250 files.
    bundle.onLoad({ filter: /[\\/]mapped-types[\\/].*\.js$/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replace('const require = createRequire(import.meta.url);', ''),
    }));
  },
};

const banner = 'const bundleUrl = require("node:url").pathToFileURL(__filename).href;';

/** Replaces a compiled file by its bundle, unless it is one already. */
export async function bundle(file) {
  if ((await readFile(file, 'utf8')).startsWith(banner)) return;
  await build({
    entryPoints: [file],
    outfile: file,
    allowOverwrite: true,
    bundle: true,
    platform: 'node',
    target: 'node20',
    minifyWhitespace: true,
    mainFields: ['main'],
    define: { 'import.meta.url': 'bundleUrl' },
    banner: { js: banner },
    external: ['better-sqlite3', '@graphql-yoga/render-graphiql', ...loadedLater, ...unused],
    plugins: [withOriginalFolders(resolve(dirname(file))), withoutNeedlessLoads],
    logLevel: 'warning',
  });
}
