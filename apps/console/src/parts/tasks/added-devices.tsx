// Anybody who borrows a phone could use it to sign in a device of their own. So people get a notice about each device
// that was lately added in their name, and officers also about those of the other officers.
import type { ResultOf } from 'gql.tada';
import { uniqBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { isViewer, type MemberVisit } from '../../visit';

export const addedDeviceFields = graphql(`
  fragment AddedDeviceFields on AddedDevice {
    id
    addedAt
    isCurrent
    person {
      id
      name
    }
  }
`);

const document = graphql(
  `
    query AddedDevices {
      addedDevices {
        ...AddedDeviceFields
      }
    }
  `,
  [addedDeviceFields],
);

/** Says what happened and what to do if it is unexpected, with the page on which that is done. */
export function describeAddedDevice(visit: MemberVisit, { person, addedAt }: ResultOf<typeof addedDeviceFields>) {
  const { t, format, linkTo, who } = visit;
  const whose = isViewer(who, person) ? 'own' : 'other';
  return {
    told: t(`addedDevice.${whose}.told`, { name: format.name(person), time: format.dayAndTime(addedAt) }),
    advice: t(`addedDevice.${whose}.advice`),
    href: whose === 'own' ? linkTo('devices') : linkTo('people', 'lost-phone'),
  };
}

/** The notices for the home page, one for the newest device of each person. */
export async function loadDeviceNotices(visit: MemberVisit) {
  const otherDevices = ((await visit.query(document)).addedDevices ?? []).filter(({ isCurrent }) => !isCurrent);
  return uniqBy(otherDevices, ({ person }) => person?.id).map((device) => {
    const { told, advice, href } = describeAddedDevice(visit, device);
    return (
      <Notice>
        {told} <a href={href}>{advice}</a>
      </Notice>
    );
  });
}
