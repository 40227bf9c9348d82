// Lets `nest build` and `nest start` make the same dist/ as `npm run build`. Nest's compiler alone would leave out the
// scripts for browsers, the verifier and the bundles. So it only reads and watches the files of tsconfig.build.json.
// nest-cli.json names this file as seen from node_modules, where Nest looks for plugins.
const { execFileSync } = require('node:child_process');

/** Nest calls this for each build, and expects a transformer for TypeScript. This one changes nothing. */
exports.before = (_options, program) => {
  // Nest reports syntax errors itself, and goes on watching.
  if (program.getSyntacticDiagnostics().length === 0)
    execFileSync(process.execPath, ['scripts/build.mjs'], { stdio: 'inherit' });
  return () => (sourceFile) => sourceFile;
};
