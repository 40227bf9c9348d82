// The jobs that most apps do. GraphiQL's tabs and the start of the API reference are made from their files.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kind, parse, type OperationDefinitionNode } from 'graphql';

const folder = join(__dirname, '../../../../../../docs/examples/jobs');

export interface Job {
  readonly file: string;
  /** The comment in the first line. */
  readonly title: string;
  readonly text: string;
  readonly operations: readonly OperationDefinitionNode[];
}

/** Reads all jobs, in the order of their files' names. */
export function readJobs(): Job[] {
  const files = readdirSync(folder).filter((file) => file.endsWith('.graphql'));
  return files.toSorted().map((file) => {
    const text = readFileSync(join(folder, file), 'utf8');
    const title = text.slice('#'.length, text.indexOf('\n')).trim();
    const operations = parse(text).definitions.filter((definition) => definition.kind === Kind.OPERATION_DEFINITION);
    return { file, title, text, operations };
  });
}
