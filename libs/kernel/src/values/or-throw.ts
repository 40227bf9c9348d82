import { NamedError } from '../named-error';

/** Thrown when a value is missing that the code before must have provided. This is a fault of the program. */
class MissingValue extends NamedError {
  constructor(description: string) {
    super(`Jointly did not find ${description}, which must exist here. Please report this fault.`);
  }
}

/**
 * Returns a value that must exist, where its type can't say so.
 * @param description names the value in the error's message, such as "the winning offer"
 * @throws MissingValue
 */
export function orThrow<Value>(value: Value | null | undefined, description: string): Value {
  if (value === undefined || value === null) throw new MissingValue(description);
  return value;
}
