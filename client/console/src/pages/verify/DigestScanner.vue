<!-- Reads the digest from a picture of its QR code. A phone offers its camera for that. -->
<script setup lang="ts">
import { useAttempt } from '../../frame/attempt';
import FileDrop from '../../frame/components/FileDrop.vue';
import NoticeBar from '../../frame/components/NoticeBar.vue';
import { t } from '../../frame/language';

const SIDE_PIXELS_MAX = 1400;
const emit = defineEmits<{ read: [string] }>();
const { failure, attempt } = useAttempt();

async function decode(file: File): Promise<string | undefined> {
  const [picture, { default: findCode }] = await Promise.all([createImageBitmap(file), import('jsqr')]);
  const scale = Math.min(1, SIDE_PIXELS_MAX / Math.max(picture.width, picture.height));
  const [width, height] = [picture.width, picture.height].map((side) => Math.ceil(side * scale));
  const canvas = new OffscreenCanvas(width, height).getContext('2d')!;
  canvas.drawImage(picture, 0, 0, width, height);
  return findCode(canvas.getImageData(0, 0, width, height).data, width, height)?.data;
}

const scan = (file: File) =>
  attempt(async () => {
    const found = await decode(file).catch(() => undefined);
    if (!found)
      throw new Error(
        t(
          '未能识别二维码。请靠近重拍，或手动输入摘要。',
          'No QR code was found. Take a closer picture, or type the digest.',
        ),
      );
    emit('read', found);
  });
</script>

<template>
  <details class="stack">
    <summary>{{ t('改用二维码', 'Scan it instead') }}</summary>
    <FileDrop :label="t('二维码的照片', 'A picture of the QR code')" @file="scan" />
    <NoticeBar v-if="failure" kind="warn">{{ failure }}</NoticeBar>
  </details>
</template>
