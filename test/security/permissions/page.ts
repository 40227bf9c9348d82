// Writes the text of docs/reference/permissions.md.
import { allCommands } from '@jointly/domain';
import { operations } from './requests';

const introduction = `# Permissions

This table shows which role may use which operation. \`npm run permissions\` writes it by trying every operation in every role on
a running server, and a test compares it.

- ✓ means that the operation is not refused because of the role. It can still be refused because of its input, and an answer
  shows only what the person may see.
- A delegate acts for their own enterprise. A coordinator can act for any enterprise with its signed paper.
- \`decide\` accepts only proposals that wait for the person who decides.
- An office alone shows nothing. People read a proposal if they may read what it is about, proposed it, can decide on it
  now, or decided it.
- The delegate of a former member reads only its own records, the joint actions that bound it, and the enterprises that
  it knew.
`;

const whoActs = `## Who acts alone

Every command says that it takes two people, or why one is enough. A command that says neither does not compile. The list
leaves out the second person's own steps, and what the system does after a deadline or a decision.
Any command in a joint action also takes somebody else if it [favours the sender's own firm](../domain.md#an-officers-own-firm).
[Two officers](../domain.md#two-officers) says who the second person is in a small association.
`;

/**
 * Reads from a command's description how many people it takes, and when or why. The result is undefined for the
 * commands of the system and of the second person.
 */
function readWhoActs(description: string): readonly [people: string, why: string] | undefined {
  if (/^(The system|Another) /.test(description)) return undefined;
  const [, why] = /One person is enough: (.*)\.$/.exec(description) ?? [];
  if (why) return ['one', why];
  const condition = /It takes two people ?([^.]*)\./.exec(description)?.[1];
  return ['two', condition || 'always'];
}

/** A table as Prettier would write it. */
function renderTable(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = heads.map((head, column) => Math.max(head.length, ...rows.map((row) => row[column]!.length)));
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell, column) => cell.padEnd(widths[column]!)).join(' | ')} |`;
  return [...[heads, widths.map((width) => '-'.repeat(width)), ...rows].map(line), ''].join('\n');
}

export function pageOf(open: readonly (readonly [who: string, operations: ReadonlySet<string>])[]): string {
  const heads = ['', ...open.map(([role]) => role.toLowerCase().replace('_', ' '))];
  const rows = operations.map((name) => [`\`${name}\``, ...open.map(([, allowed]) => (allowed.has(name) ? '✓' : ''))]);
  const answers = allCommands
    .filter(({ isStep }) => !isStep)
    .toSorted((a, b) => (a.type < b.type ? -1 : 1))
    .flatMap(({ type, description }) => {
      const answer = readWhoActs(description);
      return answer ? [[`\`${type}\``, ...answer]] : [];
    });
  return [
    introduction,
    renderTable(heads, rows),
    whoActs,
    renderTable(['command', 'people', 'when, or why'], answers),
  ].join('\n');
}
