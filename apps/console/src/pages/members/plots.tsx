// The card with a member's plots, which are the pieces of land on which its harvest grows. Its forms all send
// `locatePlot`. After a refusal, their fixed value `notice.of` shows which of them was sent.
import { measureOf } from '@jointly/tables';
import { Input, MenuForm, Table } from '../../components';
import { useMemberVisit, useVisit } from '../../visit';
import type { Enterprise } from './firm.query';

type Plot = Enterprise['plots'][number];

/** Matches the words for bags, quintals, bales and bunches in several languages. */
const harvestUnit = /^(bag|sack?|saco|bolsa|quintal|quintaux|quintale|bale|balle|paca|bunch|bunche)s?$/i;

/**
 * Guesses from the units of recent sales whether the association sells harvests, which go by weight or in bags. An
 * association that sells chairs has no use for plots.
 */
export const sellsHarvests = (sales: readonly { readonly item: { readonly unit: string } }[]): boolean =>
  sales.some(({ item: { unit } }) => measureOf(unit)?.unit === 'kg' || harvestUnit.test(unit));

export function Plots({ enterprise: { id: enterpriseId, plots } }: { readonly enterprise: Enterprise }) {
  const { t, who } = useMemberVisit();
  const mayLocate = who.me?.roles.some((role) => role === 'COORDINATOR' || role === 'INSPECTOR') ?? false;
  const showLocation = ({ latitude, longitude }: Plot) =>
    latitude ? `${latitude}, ${longitude}` : t('common.erasedName');
  return (
    <>
      <Table
        id="plots"
        title={t('people.plots.title')}
        rows={plots}
        empty={false}
        columns={{
          code: { label: t('people.plots.code'), value: 'plot' },
          location: { label: t('people.plots.location'), value: showLocation },
        }}
        menu={mayLocate && ((plot: Plot) => <PlotForms enterpriseId={enterpriseId} of={plot} />)}
      />
      {mayLocate && (
        <MenuForm
          title={t('people.plots.add')}
          mutation="locatePlot"
          values={{ enterpriseId, 'notice.of': 'new' }}
          submit={t('people.plots.submit')}
        >
          <Input name="plot" label={t('people.plots.code')} size={8} />
          <Input name="latitude" size={12} required />
          <Input name="longitude" size={12} required />
        </MenuForm>
      )}
    </>
  );
}

/** The forms that edit and remove a plot. The mutation removes the plot if it gets no coordinates. */
function PlotForms({ enterpriseId, of: plot }: { readonly enterpriseId: string; readonly of: Plot }) {
  const { t } = useVisit();
  const values = { enterpriseId, plot: plot.plot };
  return (
    <>
      <MenuForm
        title={t('mend.edit')}
        mutation="locatePlot"
        values={{ ...values, 'notice.of': 'edit' }}
        submit={t('common.save')}
      >
        <Input name="latitude" value={plot.latitude} size={12} required />
        <Input name="longitude" value={plot.longitude} size={12} required />
      </MenuForm>
      <MenuForm title={t('mend.withdraw')} mutation="locatePlot" values={values} isDangerous />
    </>
  );
}
