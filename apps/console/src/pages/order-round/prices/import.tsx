// Imports a supplier's price list from a file or from pasted cells.
import { priceListMeanings } from '@jointly/tables';
import { Card, EmptyState, Field, Form, Hidden, Input, LinkButton, Row, Alert } from '../../../components';
import { readText } from '../../../forms/form-text';
import { toFields } from '../../../parts/lists/choices';
import { ListCells, ListColumns, NotRead, PreviewForm } from '../../../parts/lists/preview';
import type { Page } from '../../../page';
import { toInputFields, loadPreview, type Preview } from './preview';
import { useVisit, useMemberVisit } from '../../../visit';
import { loadActiveSuppliers } from '../../../parts/pickers/parties';
import { withHeader } from '../../../parts/page-content';

/** What the list does not show is asked once the import needs it. Answers stay in the form. */
function Questions() {
  const { t, refused } = useVisit();
  const isAsked = (name: string) =>
    refused && (refused.reasons.some(({ path }) => path === name) || readText(refused.form, name));
  return (
    <>
      <Input name="taxRate" hint={t('round.import.taxRateHint')} />
      {isAsked('decimalMark') && (
        <Input
          name="decimalMark"
          type="radio"
          label={t('round.import.decimalMark')}
          options={{ DOT: '1,250.50', COMMA: '1.250,50' }}
          required
        />
      )}
      {isAsked('pricePer') && (
        <Input
          name="pricePer"
          type="radio"
          label={t('round.import.pricePer')}
          options={t.labels('round.import.per', ['UNIT', 'CASE'])}
          required
        />
      )}
    </>
  );
}

export const importPage: Page = async (visit) => {
  const { t, linkTo } = visit;
  const suppliers = await loadActiveSuppliers(visit);
  const [title, preview] = [t('round.import.title'), await loadPreview(visit)];
  const addSupplier = (
    <LinkButton href={linkTo('people', 'suppliers')} look="primary">
      {t('common.addSupplier')}
    </LinkButton>
  );
  return withHeader(
    {
      title,
      back: [linkTo('rounds', 'prices'), t('round.prices.title')],
      note: t('round.import.about'),
      isNarrow: true,
    },
    suppliers.length === 0 ? (
      <Card>
        <EmptyState icon="truck" title={t('round.import.noSupplier')} action={addSupplier} />
      </Card>
    ) : typeof preview === 'object' ? (
      <ImportForm suppliers={suppliers} {...preview} />
    ) : (
      <ListForm fault={preview} />
    ),
  );
};

function ListForm({ fault }: { readonly fault: string | undefined }) {
  const { t } = useVisit();
  return (
    <Card>
      {fault && <Alert>{t.optional(`list.unreadable.${fault}`)}</Alert>}
      <PreviewForm>
        <Field
          type="file"
          name="file"
          accept=".xlsx,.xls,.csv,.tsv,.txt"
          label={t('round.import.file')}
          hint={t('round.import.columns')}
        />
        <Field name="text" type="textarea" label={t('round.import.text')} />
        <Row>
          <button class="primary">{t('common.preview')}</button>
        </Row>
      </PreviewForm>
    </Card>
  );
}

interface ImportProps extends Preview {
  readonly suppliers: readonly { readonly id: string; readonly name: string | null }[];
}

function ImportForm({ suppliers, content, chosen, hidden }: ImportProps) {
  const { t, linkTo, address } = useMemberVisit();
  return (
    <>
      <NotRead hidden={hidden} />
      <PreviewForm values={content}>
        <ListColumns of={chosen} meanings={t.labels('round.import.meanings', priceListMeanings)} />
        <ListCells of={chosen} />
      </PreviewForm>
      <Card>
        <Form
          mutation="importPriceListFile"
          submit={t('round.import.submit')}
          then={linkTo('rounds', '{id}')}
          cancel={linkTo('rounds', 'prices')}
        >
          <Hidden values={{ ...content, ...toFields(chosen), ...toInputFields(chosen) }} />
          <Input name="supplierId" options={suppliers} value={address.searchParams.get('supplier')} />
          <Questions />
        </Form>
      </Card>
    </>
  );
}
