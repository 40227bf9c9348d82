import { delegateOf, inspector, memberId, Story } from '../../testing';
import { LocatePlot } from './plots';

const first = memberId(1);
const second = memberId(2);
const plot = { enterpriseId: first, plot: 'P-17' };

describe('The coordinates of a plot', () => {
  it.each([
    ['13.7412', '-84.4531', '13.7412', '-84.4531'],
    ['13,7412', '−84,4531°', '13.7412', '-84.4531'],
    [' 90 ', '-180.0', '90', '-180.0'],
  ])('are accepted in common notations: %s and %s', (latitude, longitude, ...read) => {
    const { events } = new Story().does(LocatePlot, { ...plot, latitude, longitude }, delegateOf(first));
    expect(events).toMatchObject([{ type: 'PlotLocated', data: { ...plot, latitude: read[0], longitude: read[1] } }]);
  });

  it.each([
    ['90.1', '0', 'latitude'],
    ['13 44 28 N', '84', 'latitude'],
    ['13.7412, -84.4531', '0', 'latitude'],
    ['13', '181', 'longitude'],
    ['13', undefined, 'longitude'],
    [undefined, '84', 'latitude'],
  ])('are refused with an example if they are not valid: %s and %s', (latitude, longitude, field) => {
    const place = { ...(latitude && { latitude }), ...(longitude && { longitude }) };
    expect(new Story().tries(LocatePlot, { ...plot, ...place }, inspector).refusal).toMatchObject({
      code: 'NO_PLACE',
      field,
      message: expect.stringContaining('13.7412 and −84.4531'),
    });
  });

  it('can be removed, but not by another enterprise’s delegate', () => {
    const story = new Story();
    expect(story.does(LocatePlot, plot).events).toMatchObject([{ data: plot }]);
    expect(story.tries(LocatePlot, plot, delegateOf(second)).refusal?.code).toBe('NOT_PERMITTED');
  });
});
