import type { ChannelSettings } from '@jointly/messages';
import type { PaperSettings } from '@jointly/papers';

/** The value of `eventStoreUrl` for a log in the data directory. */
export const embeddedLog = 'sqlite:';

/** Who issues the bearer tokens. Without a provider, the installation issues them itself. */
export interface TokenSettings {
  readonly authJwksUrl?: string;
  readonly authIssuer?: string;
  readonly authAudience: string;
}

/** The settings that an installation is opened with. docs/operations.md describes each. */
export interface InstallationSettings extends TokenSettings, ChannelSettings, PaperSettings {
  readonly eventStoreUrl: string;
  readonly masterKey?: string;
  readonly clock: 'wall' | 'controlled';
  readonly clockStart: string;
  readonly clockConfirmed?: string;
}
