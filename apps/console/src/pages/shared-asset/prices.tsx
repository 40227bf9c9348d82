// What using an asset costs, and the hire price that this is compared with.
import { maySend } from '../../api/mutations';
import { Card, Facts, Hidden, Input, type Some } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { FormLinks, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { BasisInput, fees, findCurrent, isOver, rateInWords, TariffFields, type Per } from './tariff';
import { correctableSince } from './use-forms';

type Tariff = Asset['tariffs'][number];
type HirePrice = Asset['hireBaselines'][number];

/** The price in force, and a later one that waits for a verifier. */
function listHirePrices({ hireBaselines }: Asset): HirePrice[] {
  const verified = hireBaselines.findLast(({ verifiedAt, isReplaced }) => verifiedAt && !isReplaced);
  return hireBaselines.filter((hire) => hire === verified || (hire === hireBaselines.at(-1) && !hire.verifiedAt));
}

/** The API refuses a tariff without figures in advance. It is for the same people who may change the rules. */
const tariffForm = (visit: Visit, asset: Asset, wrong: Tariff): RowForm | false =>
  maySend(asset, 'changeAccessRules') && {
    ...mendingWords(visit, 'correct', visit.t('equipment.prices.title')),
    mutation: 'setTariff',
    values: { assetId: asset.id, ...(isOver(visit, asset, wrong) && { corrects: wrong.id }) },
    note: isOver(visit, asset, wrong) ? visit.t('equipment.prices.earlierHelp') : undefined,
    fields: <TariffFields asset={asset} wrong={wrong} />,
  };

/** The tariffs before the present one whose uses can still be corrected, each with its end. */
const listEarlierTariffs = (visit: Visit, { tariffs }: Asset) =>
  tariffs.flatMap((tariff, index) => {
    const end = tariffs[index + 1]?.startsAt;
    return end && end <= visit.format.now && end > correctableSince(visit) ? [{ ...tariff, end }] : [];
  });

/** What use costs now, the price that comes next, and the price of hiring elsewhere. */
export function Prices({ asset }: AssetProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const tariff = findCurrent(asset.tariffs, format.now);
  const hirePrices = listHirePrices(asset);
  const rate = (amount: Money, per: Per) => rateInWords(visit, asset, amount, per);
  const coming = asset.tariffs.filter(({ startsAt }) => startsAt > format.now);
  const formsOf = (hire: HirePrice): Some<RowForm> => [
    hire.verifiedAt &&
      hire.basis === 'HIRE_RATE' &&
      maySend(asset, 'declareHireBaseline') && {
        ...mendingWords(visit, 'correct', t('equipment.prices.hire')),
        mutation: 'declareHireBaseline',
        values: { assetId: asset.id, corrects: hire.id },
        fields: <HirePriceFields asset={asset} wrong={hire} />,
      },
  ];
  const earlier = maySend(asset, 'changeAccessRules') ? listEarlierTariffs(visit, asset) : [];
  const tariffRows = [...earlier, ...(tariff ? [tariff] : []), ...coming];
  const tariffForms = (wrong: Tariff): Some<RowForm> => [tariffForm(visit, asset, wrong)];
  const describeTariff = (one: Tariff) => [
    rate(one.member, one.basis),
    <FormLinks row={one} forms={tariffForms(one)} />,
  ];
  const describeHire = (hire: HirePrice) => (
    <>
      {rate(hire.rate, hire.per)} {hire.isCorrectedAfterUse && <small>{t('equipment.hire.correctedAfterUse')}</small>}
      <FormLinks row={hire} forms={formsOf(hire)} />
    </>
  );
  return (
    <>
      <Card title={t('equipment.prices.title')}>
        <Facts
          of={[
            [t('equipment.prices.member'), tariff ? describeTariff(tariff) : t('equipment.prices.free')],
            tariff && asset.rules.nonMembers && [t('equipment.prices.nonMember'), rate(tariff.nonMember, tariff.basis)],
            ...fees.map((name) => [t(`equipment.prices.${name}`), tariff?.[name]] as const),
            ...coming.map(
              (one) => [t('equipment.priceFrom', { day: format.shortDay(one.startsAt) }), describeTariff(one)] as const,
            ),
            ...earlier.map(
              (one) => [t('equipment.priceUntil', { day: format.day(one.end) }), describeTariff(one)] as const,
            ),
            ...hirePrices.map(
              (hire) =>
                [
                  t(hire.verifiedAt ? 'equipment.prices.hire' : 'equipment.prices.hireUnverified'),
                  describeHire(hire),
                ] as const,
            ),
          ]}
        />
      </Card>
      <OpenedForm rows={tariffRows} formsOf={tariffForms} />
      <OpenedForm rows={hirePrices} formsOf={formsOf} />
    </>
  );
}

/** What hiring such an asset costs elsewhere. Members' savings are measured against it. */
export function HirePriceFields({ asset, wrong }: AssetProps & { readonly wrong?: HirePrice }) {
  const { t, format } = useVisit();
  const { currency, tariffs } = asset;
  const rate = { name: 'rate', label: t('equipment.hire.rate', { currency }), currency };
  return (
    <>
      <Hidden values={{ basis: 'HIRE_RATE' }} />
      {wrong ? (
        <CorrectedInput {...rate} value={wrong.rate} follows={t('funding.follows.hirePrice')} />
      ) : (
        <Input {...rate} expected={tariffs.at(-1)?.member} required />
      )}
      <BasisInput name="per" asset={asset} value={wrong?.per} />
      <Input name="source" label={t('equipment.hire.source')} value={wrong?.source} />
      <Input name="quotedAt" day="start" label={t('equipment.hire.quotedAt')} value={wrong?.quotedAt ?? format.now} />
      {wrong?.evidence?.path ? (
        <EarlierPaper of={wrong.evidence} label={t('equipment.hire.quote')} />
      ) : (
        <Input name="evidence" label={t('equipment.hire.quote')} required />
      )}
    </>
  );
}
