// Where one edition of provided data comes from.
import type { api } from '@sanquan/client';
import type { NamedSource } from '../../../shared/downloads/arrival';
import type { Provision } from '../../../shared/provision/provision';

/** For a recipient. Without an edition, it is the newest. */
export const sourceOf = (
  { provider, asset, grant, content, edition, file_name }: Provision,
  named?: api.Edition,
): NamedSource => ({
  seller: provider,
  asset,
  grant,
  content: named?.content ?? content,
  edition: named?.number ?? edition,
  named,
  name: file_name,
});

export const editionPath = ({ asset, file_name }: Provision, { number, name }: api.Edition) =>
  `/open/${asset}/editions/${number}/${encodeURIComponent(name || file_name || asset)}`;
