// Bundles the app in memory and serves it: node serve.mjs [address of the API] [port]
import { context } from 'esbuild';

const [api = 'http://localhost:4000', port = '5173'] = process.argv.slice(2);
const folder = import.meta.dirname;
const output = { bundle: true, format: 'esm', write: false, outdir: folder, define: { API: JSON.stringify(api) } };
const build = await context({ entryPoints: [`${folder}/app.tsx`], target: 'es2020', ...output });
await build.serve({ host: '127.0.0.1', port: Number(port), servedir: folder });
process.stdout.write(`Open http://localhost:${port}\n`);
