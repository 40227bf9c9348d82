import { route } from '../../page';
import { suggestionList } from './list';
import { newSuggestion } from './new';
import { suggestionPage } from './suggestion';

export const suggestions = route({ '': suggestionList, new: newSuggestion }, suggestionPage);
