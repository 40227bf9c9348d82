import type { TSchema } from '@sinclair/typebox';
import { TypeCompiler } from '@sinclair/typebox/compiler';
import { oncePerState } from './by-key';

/** The compiled check of a schema. It is compiled at first use, since a process uses only a few of all schemas. */
export const checkOf = oncePerState((schema: TSchema) => TypeCompiler.Compile(schema));
