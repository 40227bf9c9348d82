// Commands are tried without their optional fields. So a refusal may hold only for that input, and not for a correction
// that names what it `corrects`, or for a return that has a meter's `reading`.
import type { AnyCommandDefinition, Refusal } from '@jointly/kernel';

type Policy = AnyCommandDefinition['policies'][number];

export interface ExplainedRefusal extends Refusal {
  /** The absent optional fields that the refusing rule has read. */
  readonly dependsOn?: readonly string[];
}

/** Returns a command with the same rules, whose refusals are `ExplainedRefusal`s. */
export function withExplainedRefusals(definition: AnyCommandDefinition): AnyCommandDefinition {
  const { input, foundByServer = [], policies } = definition;
  const isInputField = (field: string) => Object.hasOwn(input.properties, field) && !foundByServer.includes(field);
  const explain =
    (policy: Policy): Policy =>
    (command, state, known): ExplainedRefusal | undefined => {
      const absentFields = new Set<string>();
      const data = watchAbsentFields(command.data as object, absentFields);
      const refusal = policy({ ...command, data }, state, known);
      return refusal && { ...refusal, dependsOn: [...absentFields].filter(isInputField) };
    };
  return { ...definition, policies: policies.map(explain) };
}

const watchAbsentFields = (data: object, absentFields: Set<string>): object =>
  new Proxy(data, {
    get(target, field): unknown {
      if (!(field in target)) absentFields.add(String(field));
      return Reflect.get(target, field);
    },
  });

/** Tries a command. If its refusal asks for an optional field, it is tried again as if that field were required. */
export async function refusalOnceFilledIn(
  definition: AnyCommandDefinition,
  findRefusal: (definition: AnyCommandDefinition) => Promise<Refusal | undefined>,
): Promise<Refusal | undefined> {
  const refusal = await findRefusal(definition);
  const { properties, required = [] } = definition.input;
  const field = refusal?.field;
  if (!field || !(field in properties) || required.includes(field)) return refusal;
  return findRefusal({ ...definition, input: { ...definition.input, required: [...required, field] } });
}
