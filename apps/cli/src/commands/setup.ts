import { Command } from 'commander';
import { dataDirectory, forgetDefaultUrl, serverUrl } from '../options';
import { askServer, reachServer, warnOfLocalLinks, type ServerOptions } from '../server';

interface SetupOptions extends ServerOptions {
  readonly another?: boolean;
  readonly withdraw?: string;
}

/** `jointly setup` prints a link to the form for a new association. Standard output has only the link. */
export const setupCommand = (): Command =>
  new Command('setup')
    .description('print a link to the form that creates an association and its two officers')
    .option('--another', 'print a link for a further association; earlier ones stay valid')
    .option('--withdraw <link>', 'end a link that was not used yet')
    .addOption(serverUrl())
    .hook('preAction', forgetDefaultUrl)
    .addOption(dataDirectory())
    .action(async ({ another, withdraw: link, ...options }: SetupOptions) => {
      const server = await reachServer(options);
      if (link !== undefined) {
        await askServer(server, 'withdraw', { link });
        return console.error('The link was withdrawn.');
      }
      const { path } = await askServer(server, 'setup-link', { another });
      console.error(
        another
          ? 'Send this link to the group. It creates one association, within 7 days:'
          : 'Open this link in a browser to create the first association. It works once, within 24 hours:',
      );
      console.log(`${server.publicUrl}${path}`);
      warnOfLocalLinks(server);
    });
