// npm runs this after an install, before it packs, and also each time that it executes the command line of a checkout.
// That last one must not change the files of a running server.
import { existsSync } from 'node:fs';

if (process.env.npm_command !== 'exec' || !existsSync('dist')) {
  await import('./build.mjs');
  // The product doesn't need these types, but an editor does.
  await import('../apps/console/write-schema-types.mjs');
}
