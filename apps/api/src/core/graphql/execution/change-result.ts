import type { GraphQLField } from 'graphql';
import type { RequestContext } from '../context';

export type Values = Readonly<Record<string | symbol, unknown>>;

export type Field = GraphQLField<Values, RequestContext, Values>;

/** Passes what a field answers through `change`, unless it is null. A field that answers at once still does. */
export function changeResult<Result>(
  field: Field,
  change: (result: Result, args: Values, parent: Values, context: RequestContext) => unknown,
): void {
  const { name, resolve = (parent) => parent[name] } = field;
  field.resolve = (parent, args, context, info) => {
    const changed = (result: unknown) => result && change(result as Result, args, parent, context);
    const result = resolve(parent, args, context, info);
    return result instanceof Promise ? result.then(changed) : changed(result);
  };
}
