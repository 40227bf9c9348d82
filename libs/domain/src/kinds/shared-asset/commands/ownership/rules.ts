// Changes the access rules and the custodians of an asset.
import { accept, described, inputRefusal, recordAs } from '@jointly/kernel';
import { requiresRole, needsSecondPerson } from '../../../../authority';
import { withAssociation } from '../../../../framework/lookups';
import { withAnyInput } from '../../../../framework/replacing';
import { accessRulesRefusal, countNeededPieces, meterRefusal, withKeptRules } from '../../rules/access-rules';
import { withPromotions } from '../../rules/freeing';
import { CustodiansNamed } from '../../events';
import { refusal } from '../../refusals';
import { isInService, type AssetRule } from '../../rules/asset';
import { accessRulesSchema, rulesVersionSchema, type AccessRules } from '../../events/schemas';
import { piecesOf } from '../../state/pieces';
import { custodiansAreKnown, lookUpCustodians } from './custodians';
import { assetCommand } from '../asset-command';

/**
 * The command must name the present version of the rules, so that it overwrites no change that its sender has not seen.
 */
const changesTheRulesInForce: AssetRule<{ readonly rulesVersion: number }> = ({ rulesVersion }, { data }) =>
  data.rulesVersion === rulesVersion
    ? undefined
    : refusal('STALE_RULES', { version: rulesVersion, field: 'rulesVersion' });

const keepsBookedPieces: AssetRule<{ readonly rules: AccessRules }> = (asset, { data: { rules }, now }) => {
  if (rules.pieces === undefined || rules.pieces >= piecesOf(asset.rules)) return undefined;
  const needed = countNeededPieces(asset, now);
  return rules.pieces < needed
    ? inputRefusal('rules.pieces', `must be at least ${needed}, since so many are booked or out`)
    : undefined;
};

export const ChangeAccessRules = needsSecondPerson(
  assetCommand({
    type: 'ChangeAccessRules',
    description:
      'A coordinator replaces the access rules. Existing bookings keep the rules under which they were made. It takes two people once the asset is in service.',
    fields: {
      rulesVersion: described(
        rulesVersionSchema,
        'The version that is being changed. This prevents overwriting a change that you have not seen.',
      ),
      rules: described(
        accessRulesSchema,
        'All rules, in their new version. `pieces`, `pauseMinutes` and `canBeKeptOvernight` stay as they are if they are absent.',
      ),
    },
    allowed: [requiresRole('COORDINATOR')],
    rules: [
      changesTheRulesInForce,
      ({ meterUnit }, { data }) =>
        accessRulesRefusal(data.rules) ?? meterRefusal(meterUnit, data.rules, 'rules.pieces'),
      keepsBookedPieces,
    ],
    replacesWaiting: withAnyInput,
    decide: ({ data, now }, asset) => {
      const rules = withKeptRules(data.rules, asset.rules);
      const changed = {
        type: 'AccessRulesChanged',
        data: { ...data, rules, rulesVersion: data.rulesVersion + 1 },
      } as const;
      const freesTime =
        (rules.pauseMinutes ?? 0) < (asset.rules.pauseMinutes ?? 0) || piecesOf(rules) > piecesOf(asset.rules);
      return accept(...(freesTime ? withPromotions(asset, [changed], now) : [changed]));
    },
  }),
  isInService,
);

export const NameCustodians = assetCommand({
  type: 'NameCustodians',
  description:
    'A coordinator names the people who hand the asset over and take it back from now on. One person is enough: they get no right that the coordinator lacks.',
  fields: CustodiansNamed.schema.properties,
  lookups: (command) => ({ ...withAssociation(command), ...lookUpCustodians(command) }),
  allowed: [requiresRole('COORDINATOR'), custodiansAreKnown],
  decide: recordAs('CustodiansNamed'),
});
