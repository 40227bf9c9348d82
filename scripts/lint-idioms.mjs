// Rules against writing by hand what es-toolkit or the kernel has a function for.

const sorts = 'CallExpression[callee.property.name=/^(sort|toSorted)$/] > ArrowFunctionExpression';

const messages = {
  "CallExpression[callee.property.name='reduce'][arguments.0.body.operator='+'][arguments.1.raw='0']":
    'Use sum or sumBy of es-toolkit, or sumMinor of the kernel.',
  [`${sorts}[body.operator='-'][body.left.type='MemberExpression']`]: 'Use sortBy or orderBy of es-toolkit.',
  [`${sorts}[body.test.operator='<'][body.test.left.type='MemberExpression'][body.consequent.operator='-'][body.alternate.value=1]`]:
    'Use sortBy of es-toolkit.',
  "ArrayExpression[elements.length=1] > SpreadElement > NewExpression[callee.name='Set']": 'Use uniq of es-toolkit.',
};

export const noHandWrittenIdiom = {
  create: (context) =>
    Object.fromEntries(
      Object.entries(messages).map(([selector, message]) => [selector, (node) => context.report({ node, message })]),
    ),
};

/** Refuses `...(x !== undefined && { x })`. `...(x && { x })` stays for texts and flags, where it also drops '' and false. */
export const preferIfSet = {
  create: (context) => ({
    "SpreadElement > LogicalExpression[left.operator='!=='][right.properties.length=1]"(node) {
      const { left, right } = node;
      const [tested, absent, value] = [left.left, left.right, right.properties[0].value ?? right].map((part) =>
        context.sourceCode.getText(part),
      );
      if (tested === value && (absent === 'undefined' || absent === 'null'))
        context.report({ node, message: 'Write ...ifSet({ field }), with ifSet of the kernel.' });
    },
  }),
};
