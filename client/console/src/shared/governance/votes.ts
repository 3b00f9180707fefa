// The two buttons of a vote. The signing dialogue says what the proposal is.
import { t } from '../../frame';
import { action, just, primary } from '../forms/form';

export const vote = (proposal: string) => [
  primary(t('赞成', 'Vote for'), () => just({ cast_vote: { proposal, approve: true } })),
  action(t('反对', 'Vote against'), () => just({ cast_vote: { proposal, approve: false } })),
];
