// The project's own rules for oxlint. .oxlintrc.json says where each one applies.
import { noHandWrittenIdiom, noHandWrittenPrefix, noUtcDay, preferIfSet } from './lint-idioms.mjs';

/** A rule that refuses the code that any of the selectors finds. */
const refuse = (message, selectors) => ({
  create: (context) =>
    Object.fromEntries(selectors.map((selector) => [selector, (node) => context.report({ node, message })])),
});

const reasonedDisable = {
  create: (context) => ({
    Program() {
      for (const { value, loc } of context.sourceCode.getAllComments())
        if (/^\s*(es|ox)lint-disable/.test(value) && !/\s--\s+\S/.test(value))
          context.report({ loc, message: 'Say why beside it: oxlint-disable… -- reason.' });
    },
  }),
};

/** The innermost call around a node to one of these functions, also in the form `it.each(rows)(…)`. */
function findCallAround(node, name) {
  const calledName = (callee) => callee.name ?? calledName(callee.object ?? callee.callee ?? { name: '' });
  if (!node?.parent) return undefined;
  return node.type === 'CallExpression' && name.test(calledName(node.callee))
    ? node
    : findCallAround(node.parent, name);
}

/** Refuses a variable that one test sets and another test can read, unless it is reset for each test. */
const noStateBetweenTests = {
  create(context) {
    const findTest = (node) => findCallAround(node, /^(it|test)$/);
    const tests = new Set();
    const declarations = [];
    const check = (declaration) => {
      const [start, end] = declaration.parent.range;
      if ([...tests].filter(({ range }) => start <= range[0] && range[1] <= end).length < 2) return;
      for (const { references } of context.sourceCode.getDeclaredVariables(declaration)) {
        const writes = references.filter((reference) => reference.isWrite()).map(({ identifier }) => identifier);
        if (writes.some((write) => findCallAround(write, /^(before|after)Each$/))) continue;
        for (const node of writes.filter(findTest))
          context.report({
            node,
            message: 'A test must run alone. Use one test with steps, or set this in beforeEach.',
          });
      }
    };
    return {
      'ExpressionStatement > CallExpression': (call) => findTest(call) === call && tests.add(call),
      "VariableDeclaration[kind='let']": (declaration) => declarations.push(declaration),
      'Program:exit': () => declarations.forEach(check),
    };
  },
};

/** Matches names that don't say what a parameter holds. */
const vagueName = '/^(one|all|other|each|thing)$/';

export default {
  meta: { name: 'jointly' },
  rules: {
    'no-clock-or-chance': refuse('The domain takes the time, ids and chance from the command.', [
      "NewExpression[callee.name='Date'][arguments.length=0]",
      "MemberExpression[object.name='Date'][property.name='now']",
      "MemberExpression[object.name='Math'][property.name='random']",
    ]),
    'no-default-in-evolve': refuse('Write one case for each event. With a default, a forgotten event would compile.', [
      ':matches(FunctionDeclaration, VariableDeclarator)[id.name=/evolve/i] SwitchCase[test=null]',
      ':matches(Property, MethodDefinition)[key.name=/evolve/i] SwitchCase[test=null]',
    ]),
    'no-hand-written-idiom': noHandWrittenIdiom,
    'no-hand-written-prefix': noHandWrittenPrefix,
    'no-own-erased-name': refuse('Write format.name(party).', [
      "LogicalExpression[operator='??'][right.arguments.0.value='common.erasedName']",
    ]),
    'no-silenced-test': refuse('Every test runs, always.', [
      'MemberExpression[object.name=/^(it|test|describe)$/][property.name=/^(only|skip|todo|failing)$/]',
      'CallExpression[callee.name=/^(fit|xit|xtest|fdescribe|xdescribe)$/]',
    ]),
    'no-utc-day': noUtcDay,
    'no-vague-parameter': refuse('Name the parameter for what it holds.', [
      `:function > Identifier.params[name=${vagueName}]`,
      `:function > AssignmentPattern.params > Identifier.left[name=${vagueName}]`,
      `:function > RestElement.params > Identifier.argument[name=${vagueName}]`,
    ]),
    'no-visit-as-prop': refuse('A component gets the visit, its texts and its formatter from useVisit().', [
      'JSXAttribute[name.name=/^(visit|t|format)$/]',
      ':matches(FunctionDeclaration, VariableDeclarator)[id.name=/^[A-Z]/] ObjectPattern > Property[key.name="visit"]',
    ]),
    'no-state-between-tests': noStateBetweenTests,
    'one-variable': refuse('Declare one variable at a time.', [
      'VariableDeclaration[declarations.length>1]',
      "VariableDeclarator[id.type='ArrayPattern'] > ArrayExpression.init:not(:has(> SpreadElement))",
    ]),
    'prefer-if-set': preferIfSet,
    'reasoned-disable': reasonedDisable,
  },
};
