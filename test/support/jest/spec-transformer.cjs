const { readFileSync } = require('node:fs');
const { createTransformer } = require('@swc/jest');

const [ts] = JSON.parse(readFileSync(`${__dirname}/../../../.swcrc`, 'utf8'));
/** Without `import()`, which Jest runs only with a flag of Node. */
const swc = createTransformer({ ...ts, swcrc: false, test: '', exclude: [], module: { type: 'commonjs' } });

const replacesModules =
  /\bjest\s*\.(mock|doMock|setMock|unstable_mockModule|enableAutomock|resetModules|isolateModules(?:Async)?)\(/;

/** Compiles specs, and refuses what would have no effect, since Node loads the product's code (see load-once.cjs). */
module.exports = {
  ...swc,
  process(source, ...rest) {
    const [, name] = replacesModules.exec(source) ?? [];
    if (!name) return swc.process(source, ...rest);
    throw new Error(
      `jest.${name} has no effect here, because Node loads the product's code and Jest does not. Pass a stand-in as an argument, or use jest.spyOn on an object.`,
    );
  },
};
