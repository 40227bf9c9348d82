import { Module } from '@nestjs/common';
import { suggestionShape } from '@jointly/read-models';
import { entityQuery } from '../../core/entities/entity-registry';
import { RegisterEntities } from '../../core/entities/register-entities';
import { collectFields } from '../../core/fields/define-field';
import { suggestionModels, suggestionsShownTo } from './sight';
import * as openedFields from './opened.fields';
import * as suggestionFields from './suggestion.fields';
import { suggestionMutations } from './suggestion.mutations';

/** A member asks who else needs something, and the others answer. */
@Module({ providers: [...suggestionMutations, ...collectFields(suggestionFields, openedFields)] })
@RegisterEntities({
  shape: suggestionShape,
  idPrefix: 'suggestion',
  query: entityQuery(suggestionModels, suggestionsShownTo),
  description: 'The suggestion with this id. Only its author, coordinators and treasurers find a closed one.',
})
export class SuggestionsModule {}
