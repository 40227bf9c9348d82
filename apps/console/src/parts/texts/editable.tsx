// People can edit texts of a joint action afterwards, such as its title. This file puts the link "Edit" into the
// menu of a page, and lists the earlier edits below the title.
import { graphql, type ResultField } from '../../api/graphql';
import { nullIfUnavailable } from '../../api/unavailable';
import { MenuLink } from '../../components';
import { TitleExtras } from '../../components/layout';
import type { Page } from '../../page';
import { isDownload, useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query EditableTexts($id: ID!) {
    editableTexts(id: $id) {
      entry
      part
      mayEdit
      cluster {
        id
      }
      texts {
        edited
        text
      }
      edits {
        edited
        text
        formerText
        editedAt
      }
    }
  }
`);

export type Texts = ResultField<typeof document, 'editableTexts'>;

export const loadTexts = async ({ query }: MemberVisit, id: string) => (await query(document, { id })).editableTexts;

/** A supply agreement has only its code. */
export const titleIn = ({ texts }: Texts): string =>
  (texts.find(({ edited }) => edited === 'TITLE') ?? texts[0])?.text ?? '';

/** A menu's link to the form for the texts of a joint action, a meeting, a run, maintenance, a cluster or a network. */
export function EditLink({ id, texts = [] }: { readonly id: string; readonly texts?: Texts['texts'] }) {
  const { t, linkTo } = useMemberVisit();
  const hasCode = texts.some(({ edited }) => edited === 'CODE');
  const label = hasCode ? t('menu.editCode', { count: texts.length }) : t('menu.editTexts');
  return <MenuLink href={linkTo('edit', id)} label={label} />;
}

/** Lists the edits with the former texts, for people who relied on the earlier wording. */
export function Edits({ of: { edits } }: { readonly of: Texts }) {
  const { t, format } = useMemberVisit();
  const [latest] = edits;
  if (!latest) return null;
  return (
    <details>
      <summary>{t('edit.editedOn', { day: format.dayAndYear(latest.editedAt) })}</summary>
      {edits.map(({ edited, text, formerText, editedAt }) => (
        <p>
          {t(formerText === null ? 'edit.set' : 'edit.changed', {
            day: format.dayAndYear(editedAt),
            label: t(`edit.labels.${edited}`),
            formerText: formerText ?? '',
            text,
          })}
        </p>
      ))}
    </details>
  );
}

export const mayEditTexts = async (visit: MemberVisit, id: string): Promise<boolean> =>
  (await loadTexts(visit, id).catch(nullIfUnavailable))?.mayEdit ?? false;

/** Matches an id such as "purchase_7f3a". */
const idPattern = /^[a-z]+_[\w-]{1,70}$/;

/** Adds "Edit" and the list of edits to a page whose path begins with the id of what it shows. */
export const withEdit =
  (page: Page): Page =>
  async (visit, ...path) => {
    const [id = ''] = path;
    const content = await page(visit, ...path);
    if (!content || !idPattern.test(id) || isDownload(visit)) return content;
    const texts = await loadTexts(visit, id).catch(nullIfUnavailable);
    if (!texts) return content;
    // The page's heading reads this context. It shows `below` only if its own text equals `title`.
    const extras = {
      title: titleIn(texts),
      below: (
        <>
          {texts.mayEdit && <EditLink id={id} texts={texts.texts} />}
          <Edits of={texts} />
        </>
      ),
    };
    return { ...content, body: <TitleExtras.Provider value={extras}>{content.body}</TitleExtras.Provider> };
  };
