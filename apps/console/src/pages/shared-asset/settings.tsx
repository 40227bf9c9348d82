// The page with the prices, rules, custodians and details of a shared asset.
import { uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Card, CheckboxList, Columns, isOpened, MenuForm, Stack } from '../../components';
import { WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { loadPeople, type Named } from '../../parts/pickers/parties';
import { joinWithCommas } from '../../texts/join';
import { isStaff, useVisit, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { detailsCard } from './details';
import { Prices } from './prices';
import { RuleFacts } from './rules';
import { Retire } from './sale';
import { loadSuppliersForOfficer } from './set-up';
import { AssetSteps } from './steps';

export async function settingsPage(visit: MemberVisit, asset: Asset) {
  const people = isOpened(visit, 'nameCustodians') ? await loadPeople(visit) : [];
  const suppliers = await loadSuppliersForOfficer(visit);
  const main = (
    <Stack>
      <Prices asset={asset}>
        <AssetSteps asset={asset} buttons={['setTariff', 'declareHireBaseline']} />
      </Prices>
      <Card title={visit.t('equipment.bookingRules')}>
        <RuleFacts rules={asset.rules} />
        <AssetSteps asset={asset} buttons={['changeAccessRules']} />
      </Card>
    </Stack>
  );
  const aside = (
    <Stack>
      <Custodians asset={asset} people={people} />
      {await detailsCard(visit, asset)}
      <WithSupplierSearch of={suppliers}>
        <Retire asset={asset} suppliers={suppliers?.nodes} />
      </WithSupplierSearch>
    </Stack>
  );
  return isStaff(visit) ? (
    <Columns hasAside>
      {main}
      {aside}
    </Columns>
  ) : (
    [main, aside]
  );
}

/** `people` are loaded only while the form is open. The present custodians are always among the options. */
function Custodians({ asset, people }: AssetProps & { readonly people: readonly Named[] }) {
  const { t, format } = useVisit();
  const { id: assetId, custodians } = asset;
  return (
    <Card title={t('equipment.custodian')}>
      <p>{joinWithCommas(...custodians.map(format.name))}</p>
      {maySend(asset, 'nameCustodians') && (
        <MenuForm
          title={t('equipment.editCustodians')}
          mutation="nameCustodians"
          row={assetId}
          values={{ assetId }}
          submit={t('common.save')}
        >
          <CheckboxList
            name="custodians"
            label={t('field.custodians')}
            hint={t('equipment.custodianHelp')}
            options={uniqBy([...custodians, ...people], ({ id }) => id)}
            ticked={custodians}
          />
        </MenuForm>
      )}
    </Card>
  );
}
