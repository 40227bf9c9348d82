// Charges dues: fill in the run, see what each member would pay, and send it for approval.
import { sortBy } from 'es-toolkit';
import { graphql, type ResultField } from '../../../api/graphql';
import { Card, Columns, Figure, Form, Notice, Row, Stack, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { VisitContext, useMemberVisit, useVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { getTerms, loadDuesRuns } from './dues';
import {
  listClasses,
  DuesFields,
  toInputFields,
  readTerms,
  buildTextsForNextPeriod,
  buildTextsRepeatingRun,
} from './dues-terms';
import { Typed } from './typed';
import { loadClusters } from '../../../parts/pickers/clusters';
import { withHeader } from '../../../parts/page-content';

const previewDocument = graphql(`
  query DuesPreview($book: ID, $terms: DuesTermsInput!) {
    duesPreview(book: $book, terms: $terms) {
      total {
        amount
        currency
      }
      members {
        enterprise {
          name
        }
        dues {
          amount
          currency
        }
        joiningFee {
          amount
          currency
        }
        withoutDues
      }
    }
  }
`);
type Preview = ResultField<typeof previewDocument, 'duesPreview'>;

/**
 * Loads what the fields contain at first. `?like=<id>` repeats a run. Otherwise the form is for the period after the
 * latest one that was charged. The amounts are from that period's largest run, since a run for latecomers may have
 * lower ones.
 */
async function loadInitialTexts(visit: MemberVisit, book: Book) {
  const runs = await loadDuesRuns(visit, book);
  const repeated = runs.find(({ id }) => id === visit.address.searchParams.get('like'))?.dues;
  const approved = runs.filter(({ kind, status }) => kind === 'DUES' && status === 'APPROVED');
  const latest = sortBy(approved, [(run) => getTerms(run).periodEndsAt, ({ total }) => Number(total.amount)]).at(-1);
  return repeated ? buildTextsRepeatingRun(visit, repeated) : buildTextsForNextPeriod(visit, latest?.dues ?? undefined);
}

export async function chargeDues(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, form, query } = visit;
  const classes = listClasses(visit, await loadClusters(visit));
  const typed = form?.has('run.title') ? new Typed(visit, form, book.currency) : undefined;
  const terms = typed && readTerms(typed, classes);
  const preview = terms && (await query(previewDocument, { book: book.consortium ?? null, terms })).duesPreview;
  const texts = typed?.fields('run.') ?? (await loadInitialTexts(visit, book));
  const fields = (
    <Card>
      <VisitContext.Provider value={{ ...visit, refused: typed?.refused }}>
        <form method="post" encType="multipart/form-data" class="stack">
          <DuesFields texts={texts} classes={classes} currency={book.currency} />
          <Row>
            <button class={preview ? undefined : 'primary'}>{t(preview ? 'list.update' : 'common.preview')}</button>
          </Row>
        </form>
      </VisitContext.Provider>
    </Card>
  );
  return withHeader(
    {
      back: book.backTo('dues'),
      title: t('dues.charge'),
      note: t('dues.help'),
      isNarrow: !preview,
    },
    preview ? (
      <Columns hasAside>
        <Stack>
          <Summary book={book} preview={preview} values={toInputFields(visit, typed, terms)} />
          <Members members={preview.members} />
        </Stack>
        {fields}
      </Columns>
    ) : (
      fields
    ),
  );
}

interface SummaryProps {
  readonly book: Book;
  readonly preview: Preview;
  readonly values: ReturnType<typeof toInputFields>;
}

function Summary({ book, preview: { total, members }, values }: SummaryProps) {
  const { t, linkTo } = useMemberVisit();
  const count = members.filter(({ dues, joiningFee }) => dues ?? joiningFee).length;
  if (count === 0)
    return (
      <Notice tone="wait">
        {t('dues.nobody')} {book.link('charge', 'charges.title')}
      </Notice>
    );
  return (
    <Card title={t('dues.chargedCount', { count, all: members.length })}>
      <Figure value={total} />
      <Form
        mutation="proposeDues"
        submit={t('common.sendForApproval')}
        values={{ ...values, book: book.consortium }}
        then={`${linkTo('money', 'batches')}/{id}`}
        done={t('dues.done')}
      />
    </Card>
  );
}

function Members({ members }: { readonly members: Preview['members'] }) {
  const { t, format } = useVisit();
  const hasFees = members.some(({ joiningFee }) => joiningFee);
  return (
    <Table
      name={t('common.members')}
      rows={members}
      pageSize={Infinity}
      sort="name"
      columns={{
        name: {
          label: t('common.member'),
          value: ({ enterprise }) => format.name(enterprise),
          note: ({ withoutDues }) => withoutDues && t(`dues.without.${withoutDues}`),
        },
        dues: { label: t('money.entryKinds.DUES'), value: 'dues', total: true, place: 'key' },
        fee: hasFees && {
          label: t('money.entryKinds.JOINING_FEE'),
          value: 'joiningFee',
          total: true,
          place: 'brief',
        },
      }}
    />
  );
}
