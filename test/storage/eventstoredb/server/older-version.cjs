// Starts a server of a version that does not have this event type yet. The server's files read the list when they load.
const process = require('node:process');
const { allEvents } = require('../../../../dist/libs/domain/src');
allEvents.splice(
  allEvents.findIndex(({ type }) => type === 'ClusterPlanAdopted'),
  1,
);
const { serve } = require('../../../../dist/apps/api/src/serve');
const { readSettings } = require('../../../../dist/apps/api/src/core/settings/settings');

serve(readSettings(process.env)).then(({ url }) => process.stdout.write(`${JSON.stringify({ listening: url })}\n`));
