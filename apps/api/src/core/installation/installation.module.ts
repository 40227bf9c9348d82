import { Global, Module, type DynamicModule } from '@nestjs/common';
import type { Logger } from 'pino';
import { Health, type Installation } from '@jointly/installation';
import type { Settings } from '../settings/settings';
import { INSTALLATION, LOGGER, READ_MODELS, SETTINGS } from './tokens';

/** What is opened before the application starts, and closed after it has stopped. */
export interface Environment {
  readonly installation: Installation;
  readonly settings: Settings;
  readonly log: Logger;
}

/** Provides the log, the read models, the keys and the settings. */
@Global()
@Module({})
export class InstallationModule {
  static forRoot({ installation, settings, log }: Environment): DynamicModule {
    const providers = [
      { provide: INSTALLATION, useValue: installation },
      { provide: READ_MODELS, useValue: installation.models },
      { provide: Health, useValue: installation.health },
      { provide: SETTINGS, useValue: settings },
      { provide: LOGGER, useValue: log },
    ];
    return { module: InstallationModule, providers, exports: providers };
  }
}
