// Shows and corrects the prices of a shared asset. A tariff is what using the asset costs from a certain day on. The
// hire price is what hiring such an asset costs elsewhere, and members' savings are measured against it. In a
// correction, `wrong` is the recorded tariff or hire price.
import { compact } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Card, Facts, Hidden, Input, MenuForm, Row, RowMenu, type WithChildren } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { useVisit, type Visit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import {
  BasisInput,
  fees,
  findCurrentTariff,
  isTariffReplaced,
  rateInWords,
  TariffFields,
  tariffInWords,
} from './tariff';
import { hasPieces } from './pieces';
import { correctableSince } from './use-forms';
import { hasRightTo } from '../../parts/funding/rights';

type Tariff = Asset['tariffs'][number];
type HirePrice = Asset['hireBaselines'][number];

const mayCorrectHirePrices = (asset: Asset): boolean => hasRightTo(asset, 'declareHireBaseline', 'ASSET_RETIRED');

const lacksVerifier = (asset: Asset): boolean =>
  mayCorrectHirePrices(asset) && asset.proposals.some(({ kind, noApprover }) => kind === 'BASELINE' && noApprover);

/** Finds the time from which a hire price applies. A correction applies from the same time as the wrong price did. */
function findStart(asset: Asset, { verifiedAt, corrects }: HirePrice): string | null {
  const wrong = asset.hireBaselines.find(({ id }) => id === corrects);
  return verifiedAt && wrong ? findStart(asset, wrong) : verifiedAt;
}

/** Finds the time from which a newer hire price applied in place of this one. */
function findEnd(asset: Asset, hire: HirePrice): string | undefined {
  const ownStart = findStart(asset, hire);
  const ofSameBasis = asset.hireBaselines.filter(({ basis }) => basis === hire.basis);
  const starts = compact(ofSameBasis.map((hirePrice) => findStart(asset, hirePrice)));
  return starts.toSorted().find((start) => ownStart && start > ownStart);
}

/** Lists the hire prices that are in force or wait for a verifier, and earlier ones for those who may correct them. */
const listHirePrices = (asset: Asset): HirePrice[] =>
  asset.hireBaselines.filter((hire) => !hire.isReplaced && (mayCorrectHirePrices(asset) || !findEnd(asset, hire)));

/** "Hired elsewhere: 90.00 ETB per hour", if a proven hire price is in force. */
export function hireRateInWords(visit: Visit, asset: Asset) {
  const hire = listHirePrices(asset).findLast(
    (price) => price.verifiedAt && !price.isEstimate && !findEnd(asset, price),
  );
  return hire && visit.t('deal.hire', { rate: rateInWords(visit, asset, hire.rate, hire.per) });
}

/**
 * The entry that corrects a tariff. The API can't tell in advance who may send `setTariff`, because it refuses a
 * tariff without figures. So the form is offered to those who may change the rules, who are the same people.
 */
function CorrectTariff({ asset, wrong }: AssetProps & { readonly wrong: Tariff }) {
  const visit = useVisit();
  const { t } = visit;
  if (!maySend(asset, 'changeAccessRules')) return null;
  const isPastTariff = isTariffReplaced(visit, asset, wrong);
  return (
    <MenuForm
      title={t('mend.correct')}
      note={isPastTariff && t('equipment.prices.earlierHelp')}
      mutation="setTariff"
      row={wrong.id}
      // `correctsTariff` only tells the forms apart. `corrects` also bills the tariff's uses again.
      values={{ assetId: asset.id, correctsTariff: wrong.id, ...(isPastTariff && { corrects: wrong.id }) }}
    >
      <TariffFields asset={asset} wrong={wrong} />
    </MenuForm>
  );
}

/**
 * Lists the past tariffs that ended so recently that their uses can still be corrected. Each gets its `end`, which is
 * the start of the next tariff.
 */
const listEarlierTariffs = (visit: Visit, { tariffs }: Asset) =>
  tariffs.flatMap((tariff, index) => {
    const end = tariffs[index + 1]?.startsAt;
    const hasEnded = end !== undefined && end <= visit.format.now;
    if (!hasEnded) return [];
    const isStillCorrectable = end > correctableSince(visit);
    return isStillCorrectable ? [{ ...tariff, end }] : [];
  });

/** The entry that corrects a verified hire price, for the people who may declare hire prices. */
function CorrectHirePrice({ asset, wrong }: AssetProps & { readonly wrong: HirePrice }) {
  const { t } = useVisit();
  if (!wrong.verifiedAt || wrong.basis !== 'HIRE_RATE' || !mayCorrectHirePrices(asset)) return null;
  return (
    <MenuForm
      title={t('mend.correct')}
      mutation="declareHireBaseline"
      row={wrong.id}
      values={{ assetId: asset.id, corrects: wrong.id }}
    >
      <HirePriceFields asset={asset} wrong={wrong} />
    </MenuForm>
  );
}

const RateWithMenu = ({ rate, children }: WithChildren & { readonly rate: string }) => (
  <Row>
    {rate}
    <RowMenu about={rate}>{children}</RowMenu>
  </Row>
);

/** What use costs now, the price that comes next, and the price of hiring elsewhere. */
export function Prices({ asset, children }: AssetProps & WithChildren) {
  const visit = useVisit();
  const { t, format } = visit;
  const currentTariff = findCurrentTariff(asset.tariffs, format.now);
  const hirePrices = listHirePrices(asset);
  const comingTariffs = asset.tariffs.filter(({ startsAt }) => startsAt > format.now);
  const earlierTariffs = maySend(asset, 'changeAccessRules') ? listEarlierTariffs(visit, asset) : [];
  const describeTariff = (tariff: Tariff) => (
    <RateWithMenu rate={tariffInWords(visit, asset, tariff)}>
      <CorrectTariff asset={asset} wrong={tariff} />
    </RateWithMenu>
  );
  const describeHire = (hire: HirePrice) => (
    <>
      <RateWithMenu rate={rateInWords(visit, asset, hire.rate, hire.per)}>
        <CorrectHirePrice asset={asset} wrong={hire} />
      </RateWithMenu>
      {hire.includedTaxRate && (
        <small>{t('equipment.hire.withoutTax', { rate: format.percent(hire.includedTaxRate) })}</small>
      )}
      {!hire.verifiedAt && lacksVerifier(asset) && <small>{t('equipment.hire.noVerifier')}</small>}
      {hire.isEstimate && <small>{t('equipment.hire.estimate')}</small>}
      {hire.isCorrectedAfterUse && <small>{t('equipment.hire.correctedAfterUse')}</small>}
    </>
  );
  const memberPrice = currentTariff ? describeTariff(currentTariff) : t('equipment.prices.free');
  const nonMemberPrice =
    currentTariff && asset.rules.nonMembers && tariffInWords(visit, asset, currentTariff, currentTariff.nonMember);
  const feeFacts = fees.map((name) => [t(`equipment.prices.${name}`), currentTariff?.[name]] as const);
  const comingFacts = comingTariffs.map((tariff) => {
    const label = t('equipment.priceFrom', { day: format.shortDay(tariff.startsAt) });
    return [label, describeTariff(tariff)] as const;
  });
  const earlierFacts = earlierTariffs.map((tariff) => {
    const label = t('equipment.priceUntil', { day: format.lastDay(tariff.end) });
    return [label, describeTariff(tariff)] as const;
  });
  const hireFacts = hirePrices.map((hire) => {
    const label = t(hire.verifiedAt ? 'equipment.prices.hire' : 'equipment.prices.hireUnverified');
    const end = findEnd(asset, hire);
    const earlierLabel = end && t('equipment.hire.until', { day: format.lastDay(end) });
    return [earlierLabel ?? label, describeHire(hire)] as const;
  });
  return (
    <Card title={t('equipment.prices.title')} note={hasPieces(asset) && t('equipment.pieces.pricesNote')}>
      <Facts
        of={[
          [t('equipment.prices.member'), memberPrice],
          [t('equipment.prices.nonMember'), nonMemberPrice],
          ...feeFacts,
          ...comingFacts,
          ...earlierFacts,
          ...hireFacts,
        ]}
      />
      {children}
    </Card>
  );
}

/** The fields of a new hire price, or of a correction of the recorded one. */
export function HirePriceFields({ asset, wrong }: AssetProps & { readonly wrong?: HirePrice }) {
  const { t, format } = useVisit();
  const { currency, tariffs } = asset;
  const current = listHirePrices(asset).findLast((hire) => hire.basis === 'HIRE_RATE' && !findEnd(asset, hire));
  const taxRate = (wrong ?? current)?.includedTaxRate;
  const rateInput = { name: 'rate', label: t('equipment.hire.rate', { currency }), currency };
  return (
    <>
      <Hidden values={{ basis: 'HIRE_RATE' }} />
      {wrong ? (
        <CorrectedInput {...rateInput} value={wrong.rate} follows={t('funding.follows.hirePrice')} />
      ) : (
        <Input {...rateInput} expected={tariffs.at(-1)?.member} required />
      )}
      <BasisInput name="per" asset={asset} value={wrong?.per} />
      <Input
        name="includedTaxRate"
        label={t('equipment.hire.tax')}
        hint={t('equipment.hire.taxHint')}
        value={taxRate}
        required={Boolean(taxRate)}
        size={4}
      />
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
