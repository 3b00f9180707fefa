// Why a licence gives no data now.
import { explain, t } from '../../frame';

/** The usual sentence about a withdrawal is meant for the owner. */
export const barText = (code: string) =>
  code === 'CONTENT_WITHDRAWN'
    ? t(
        '有个人撤回了同意，许可将适用于清理后的数据。',
        'A person has withdrawn consent. The licence will cover the cleaned data.',
      )
    : explain(code);
