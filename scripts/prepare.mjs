// npm runs this after an install, before it packs, and also for each `npx jointly` in a checkout. That last one must not
// change the files of a running server.
import { existsSync } from 'node:fs';

if (process.env.npm_command !== 'exec' || !existsSync('dist')) await import('./build.mjs');
