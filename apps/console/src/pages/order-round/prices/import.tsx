// Imports a supplier's price list from a file or from pasted cells.
import { allOf } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import {
  Card,
  EmptyState,
  Field,
  Form,
  Hidden,
  LinkButton,
  LongTextField,
  PageHeader,
  PercentField,
  RadioField,
  SelectByName,
} from '../../../components';
import { textIn } from '../../../form-text';
import type { Page } from '../../../page';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query SuppliersOfPrices($after: String) {
    suppliers(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        status
      }
    }
  }
`);

const questions = ['taxRate', 'decimalMark', 'pricePer'];

/** A browser forgets the file that was sent. So if the import only has questions, the form carries the file along. */
async function keptFile({ refused }: MemberVisit): Promise<string | undefined> {
  const file = refused?.form.get('file');
  const isOnlyAsked = refused?.reasons.every(({ path }) => questions.includes(path ?? ''));
  if (!file || !isOnlyAsked) return undefined;
  return typeof file === 'string' ? file : Buffer.from(await file.arrayBuffer()).toString('base64') || undefined;
}

/** What the list does not show is asked once the import needs it. Answers stay in the form. */
function Questions({ visit: { t, refused } }: { readonly visit: MemberVisit }) {
  const isAsked = (name: string) =>
    refused && (refused.reasons.some(({ path }) => path === name) || textIn(refused.form, name));
  return (
    <>
      <PercentField name="taxRate" label={t('round.import.taxRate')} hint={t('round.import.taxRateHint')} />
      {isAsked('decimalMark') && (
        <RadioField
          name="decimalMark"
          label={t('round.import.decimalMark')}
          options={{ DOT: '1,250.50', COMMA: '1.250,50' }}
          required
        />
      )}
      {isAsked('pricePer') && (
        <RadioField
          name="pricePer"
          label={t('round.import.pricePer')}
          options={t.labels('round.import.per', ['UNIT', 'CASE'])}
          required
        />
      )}
    </>
  );
}

export const importPage: Page = async (visit) => {
  const { t, linkTo, query, address } = visit;
  const all = await allOf(async (after) => (await query(document, { after })).suppliers);
  const suppliers = all.filter(({ status }) => status === 'ACTIVE');
  const [title, back, file] = [t('round.import.title'), linkTo('rounds', 'prices'), await keptFile(visit)];
  const addSupplier = (
    <LinkButton href={linkTo('people', 'suppliers')} look="primary">
      {t('round.import.addSupplier')}
    </LinkButton>
  );
  const body = (
    <>
      <PageHeader title={title} back={[back, t('round.prices.title')]} note={t('round.import.about')} />
      <Card>
        {suppliers.length === 0 ? (
          <EmptyState icon="truck" title={t('round.import.noSupplier')} action={addSupplier} />
        ) : (
          <Form
            mutation="importPriceListFile"
            submit={t('round.import.submit')}
            then={linkTo('rounds', '{id}')}
            cancel={back}
          >
            <SelectByName
              name="supplierId"
              label={t('round.supplier')}
              of={suppliers}
              value={address.searchParams.get('supplier') ?? undefined}
            />
            {file ? (
              <>
                <Hidden values={{ file }} />
                <p>{t('round.import.kept')}</p>
              </>
            ) : (
              <>
                <Field
                  type="file"
                  name="file"
                  accept=".xlsx,.csv,.tsv,.txt"
                  label={t('round.import.file')}
                  hint={t('round.import.columns')}
                />
                <LongTextField name="text" label={t('round.import.text')} required={false} />
              </>
            )}
            <Questions visit={visit} />
          </Form>
        )}
      </Card>
    </>
  );
  return { title, body, isNarrow: true };
};
