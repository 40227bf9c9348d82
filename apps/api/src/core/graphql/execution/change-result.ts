import type { GraphQLField, GraphQLResolveInfo } from 'graphql';
import type { RequestContext } from '../context';

export type Values = Readonly<Record<string | symbol, unknown>>;

export type Field = GraphQLField<Values, RequestContext, Values>;

/**
 * Passes what a field answers through `change`, unless it is null. A field that answers at once still does.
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
    const changed = (found: unknown) => found && change(found as Result, args, parent, context);
    return result instanceof Promise ? result.then(changed) : changed(result);
  };
}
