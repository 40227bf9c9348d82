import { Module, type DynamicModule } from '@nestjs/common';
import { MovableClock } from '@jointly/installation';
import { collectFields } from '../../core/fields/define-field';
import { ClockController } from './clock.controller';
import * as operationsFields from './operations.fields';

/** What operators of the installation can ask. */
@Module({ providers: collectFields(operationsFields) })
export class OperationsModule {}

/** Lets operators move the clock of a demonstration. */
@Module({ controllers: [ClockController] })
export class DemoClockModule {
  static forRoot(clock: MovableClock): DynamicModule {
    return { module: DemoClockModule, providers: [{ provide: MovableClock, useValue: clock }] };
  }
}
