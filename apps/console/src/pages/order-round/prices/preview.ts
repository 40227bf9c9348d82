// Finds out how the price list in a form is understood.
import { priceListMeanings, type Hidden } from '@jointly/tables';
import { graphql } from '../../../api/graphql';
import { readText } from '../../../forms/form-text';
import { understandList, type Understood } from '../../../parts/lists/choices';
import { QueryFailed, type MemberVisit } from '../../../visit';

const document = graphql(`
  query PriceListColumns($text: String, $file: String, $choices: ListChoicesInput) {
    priceListColumns(text: $text, file: $file, choices: $choices) {
      columns {
        column
        heading
        examples
        meaning
      }
      hidden {
        sheet
        rows
      }
    }
  }
`);

export interface Preview {
  /** A browser forgets the file that was sent, so each form carries it along, as Base64. */
  readonly content: { readonly file: string } | { readonly text: string };
  readonly chosen: Understood;
  readonly hidden: Hidden;
}

async function readContent(form: FormData): Promise<Preview['content'] | undefined> {
  const sent = form.get('file') ?? '';
  const file = typeof sent === 'string' ? sent : Buffer.from(await sent.arrayBuffer()).toString('base64');
  const text = readText(form, 'text');
  return file ? { file } : text ? { text } : undefined;
}

/** Undefined if no list was sent. For a file that can't be read, the reason. */
export async function loadPreview(visit: MemberVisit): Promise<Preview | string | undefined> {
  const content = visit.form && (await readContent(visit.form));
  if (!content) return undefined;
  let hidden: Hidden = [];
  try {
    const chosen = await understandList(visit, priceListMeanings, async (choices) => {
      const found = (await visit.query(document, { ...content, choices })).priceListColumns!;
      hidden = found.hidden;
      return found.columns;
    });
    return { content, chosen, hidden };
  } catch (error) {
    const { code, reason } = (error instanceof QueryFailed && error.errors[0]?.extensions) || {};
    if (code !== 'BAD_USER_INPUT') throw error;
    return (reason as string | undefined) ?? 'OVER_2_MB';
  }
}

/** The choices as fields of the mutation's input. */
export const toInputFields = ({ choices }: Understood): Record<string, string> =>
  Object.fromEntries(
    Object.entries(choices).flatMap(([list, rows]: [string, readonly object[]]) =>
      rows.flatMap((row, index) =>
        Object.entries(row).map(([field, value]: [string, string]) => [`choices.${list}.${index}.${field}`, value]),
      ),
    ),
  );
