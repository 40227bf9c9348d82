import type { TSchema } from '@sinclair/typebox';
import { TypeCompiler } from '@sinclair/typebox/compiler';
import { oncePerState } from './by-key';

/**
 * Returns the compiled validator of a schema. `oncePerState` caches the validator for each schema object. A schema is
 * compiled only at its first use, since a process uses only a few of all schemas.
 */
export const checkOf = oncePerState((schema: TSchema) => TypeCompiler.Compile(schema));
