// The page that charges dues. A run of dues charges all members for one period. The person fills in the terms of the
// run, previews what each member would pay, and sends the run for approval.
import { sortBy } from 'es-toolkit';
import { withQuery } from '../../../address/with-query';
import { graphql, type ResultField } from '../../../api/graphql';
import { Button, Card, Columns, Figure, Form, Notice, Row, Stack, Table } from '../../../components';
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
 * Loads the texts with which the fields begin. With `?like=<id>`, they repeat that run. Otherwise they are for the
 * period after the latest one that was charged. The amounts are then from the largest run of that latest period, since
 * a run for latecomers may have lower amounts.
 */
async function loadInitialTexts(visit: MemberVisit, book: Book) {
  const runs = await loadDuesRuns(visit, book);
  const termsToRepeat = runs.find(({ id }) => id === visit.address.searchParams.get('like'))?.dues;
  const approvedRuns = runs.filter(({ kind, status }) => kind === 'DUES' && status === 'APPROVED');
  const runsByEndAndSize = sortBy(approvedRuns, [
    (run) => getTerms(run).periodEndsAt,
    ({ total }) => Number(total.amount),
  ]);
  const latestRun = runsByEndAndSize.at(-1);
  return termsToRepeat
    ? buildTextsRepeatingRun(visit, termsToRepeat)
    : buildTextsForNextPeriod(visit, latestRun?.dues ?? undefined);
}

export async function chargeDues(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, form, query } = visit;
  const classes = listClasses(visit, await loadClusters(visit));
  // If the preview button was pressed, `Typed` reads the sent fields and collects the errors of those it can't read.
  const typedForm = form?.has('run.title') ? new Typed(visit, form, book.currency) : undefined;
  const terms = typedForm && readTerms(typedForm, classes);
  const preview = terms && (await query(previewDocument, { book: book.consortium ?? null, terms })).duesPreview;
  const texts = typedForm?.fields('run.') ?? (await loadInitialTexts(visit, book));
  const termsForm = (
    <Card>
      <VisitContext.Provider value={{ ...visit, refused: typedForm?.refused }}>
        <form method="post" encType="multipart/form-data" class="stack">
          <DuesFields texts={texts} classes={classes} currency={book.currency} />
          <Row>
            <Button look={preview ? undefined : 'primary'}>{t(preview ? 'list.update' : 'common.preview')}</Button>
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
          <Summary book={book} preview={preview} values={toInputFields(visit, typedForm, terms)} />
          <Members members={preview.members} />
        </Stack>
        {termsForm}
      </Columns>
    ) : (
      termsForm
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
      <small>
        {t('dues.getInvoices')}{' '}
        <a href={withQuery(linkTo('invoices', 'details'), { book: book.consortium })}>{t('invoices.details.title')}</a>
      </small>
      <Form
        mutation="proposeDues"
        submit={t('common.sendForApproval')}
        values={{ ...values, isInvoiced: 'true', book: book.consortium }}
        then={linkTo('money', 'batches', '{id}')}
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
