import { Body, Controller, Post, UseFilters, UseGuards } from '@nestjs/common';
import { commandLinePath, type CommandLineAnswers } from '@jointly/installation';
import { Fault } from '../../core/http/fault';
import { FaultFilter } from '../../core/http/fault.filter';
import { ServerKeysGuard } from './server-keys.guard';
import { Setup } from './setup.service';
import { SignInLinks } from './sign-in-links.service';

/** What `jointly setup`, `sign-in` and `token` ask the running server. */
@Controller(commandLinePath)
@UseGuards(ServerKeysGuard)
@UseFilters(FaultFilter)
export class CommandLineController {
  constructor(
    private readonly setup: Setup,
    private readonly signInLinks: SignInLinks,
  ) {}

  @Post('setup-link')
  async setupLink(@Body() body: { another?: unknown } | null): Promise<CommandLineAnswers['setup-link']> {
    return { path: await this.setup.newLink(body?.another === true) };
  }

  @Post('withdraw')
  async withdraw(@Body() body: { link?: unknown } | null): Promise<object> {
    await this.setup.withdraw(String(body?.link));
    return {};
  }

  @Post('officers')
  officers(): Promise<CommandLineAnswers['officers']> {
    return this.signInLinks.listOfficers();
  }

  @Post('subject')
  async subject(@Body() body: { who?: unknown } | null): Promise<CommandLineAnswers['subject']> {
    return { isLinked: typeof body?.who === 'string' && (await this.signInLinks.findBySubject(body.who)).length > 0 };
  }

  @Post('sign-in-links')
  links(@Body() body: { who?: unknown } | null): Promise<CommandLineAnswers['sign-in-links']> {
    if (typeof body?.who !== 'string') throw new Fault('BAD_REQUEST', 'Name the person in "who".', 400);
    return this.signInLinks.print(body.who);
  }
}
