// Where the plots of an enterprise are, so that a buyer can see where a harvest grew.
import { accept, described, optional, orThrow, type Policy } from '@jointly/kernel';
import { roleRefusal, type AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { refusal } from '../../framework/refusals';
import { enterpriseIdSchema, plotSchema, textSchema, type FieldValues } from '../../framework/schemas';
import { isRegistered } from './mandates';
import { actsFor, type EnterpriseState } from '../../party-states/enterprise/state';
import { enterpriseCommand } from './define';

const degreesSchema = textSchema(40);

const locatingFields = {
  enterpriseId: enterpriseIdSchema,
  plot: described(plotSchema, 'The code of the plot, as deliveries name it.'),
  latitude: optional(degreesSchema, 'Its latitude in degrees, such as "13.7412" or "13,7412". Absent to remove it.'),
  longitude: optional(degreesSchema, 'Its longitude, such as "-84.4531".'),
};
type Rule = Policy<FieldValues<typeof locatingFields>, EnterpriseState, AssociationLookups>;

/** Normalises degrees: "−13,74°" becomes "-13.74". Returns undefined if the text is no number up to `maxDegrees`. */
function readDegrees(text: string, maxDegrees: number): string | undefined {
  const normalizedText = text.trim().replace(',', '.').replace('−', '-').replace(/°$/, '');
  const isDecimalNumber = /^-?\d{1,3}(\.\d{1,10})?$/.test(normalizedText);
  if (!isDecimalNumber) return undefined;
  return Math.abs(Number(normalizedText)) <= maxDegrees ? normalizedText : undefined;
}

const isOnEarth: Rule = ({ data: { latitude, longitude } }) => {
  if (latitude === undefined && longitude === undefined) return undefined;
  // If only one coordinate is given, the missing one is refused.
  if (readDegrees(latitude ?? '', 90) === undefined) return refusal('NO_PLACE', { field: 'latitude' });
  return readDegrees(longitude ?? '', 180) === undefined ? refusal('NO_PLACE', { field: 'longitude' }) : undefined;
};

const mayLocate: Rule = (command, enterprise, { association }) =>
  actsFor(requireExisting(enterprise), command.actor, command.now)
    ? undefined
    : roleRefusal(association.state, command, ['COORDINATOR', 'INSPECTOR'], 'its delegate');

export const LocatePlot = enterpriseCommand({
  type: 'LocatePlot',
  description:
    'A delegate, a coordinator or an inspector records where a plot of an enterprise is. Recording it again replaces the earlier place. Stored encrypted. One person is enough: it changes no money, rights or evidence.',
  fields: locatingFields,
  rules: [isRegistered, mayLocate, isOnEarth],
  decide: ({ data: { latitude, longitude, ...plotIds } }) => {
    if (latitude === undefined) return accept({ type: 'PlotLocated', data: plotIds });
    const coordinates = {
      latitude: orThrow(readDegrees(latitude, 90), 'a valid latitude'),
      longitude: orThrow(readDegrees(orThrow(longitude, 'the longitude'), 180), 'a valid longitude'),
    };
    return accept({ type: 'PlotLocated', data: { ...plotIds, ...coordinates } });
  },
});
