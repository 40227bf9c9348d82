import type { GraphQLField, GraphQLResolveInfo } from 'graphql';
import type { RequestContext } from '../context';

export type Values = Readonly<Record<string | symbol, unknown>>;

export type Field = GraphQLField<Values, RequestContext, Values>;

/**
 * Wraps a field's resolver, so that its result is passed through `change` unless it is null. A synchronous resolver
 * stays synchronous.
 * @param isNeeded whether the request needs the change
 */
export function changeResult<Result>(
  field: Field,
  change: (result: Result, args: Values, parent: Values, context: RequestContext) => unknown,
  isNeeded: (info: GraphQLResolveInfo) => boolean = () => true,
): void {
  const { name, resolve = (parent) => parent[name] } = field;
  field.resolve = (parent, args, context, info) => {
    const result = resolve(parent, args, context, info);
    if (!isNeeded(info)) return result;
    const applyChange = (value: unknown) => value && change(value as Result, args, parent, context);
    return result instanceof Promise ? result.then(applyChange) : applyChange(result);
  };
}
