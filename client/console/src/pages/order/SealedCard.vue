<!-- What the buyer of a sealed order does next. Only the program that holds the copy can confirm it or prove it wrong. -->
<script setup lang="ts">
import { t } from '../../frame';
import CommandHint from '../../frame/components/CommandHint.vue';
import type { OrderView } from '../../shared/orders/view';

defineProps<{ view: OrderView }>();
</script>

<template>
  <section class="card stack">
    <h2>{{ t('密封交付', 'Sealed delivery') }}</h2>
    <p>
      {{
        t(
          '此订单由贵方电脑上的程序办理：下载加密副本、解密并核对，内容不符时自动举证退款。如程序已中断，请用原文件名再次运行，不会重复扣款。',
          'A program on your computer handles this order. It fetches the sealed copy, opens and checks it, and gets your money back if it is wrong. If it has stopped, run it again with the same file name. You never pay twice.',
        )
      }}
    </p>
    <CommandHint
      :words="[
        'buy',
        ...(view.order.listing ? [view.order.listing, '--sealed'] : [view.order.id]),
        '-o',
        'FILE',
        '--as',
        view.order.buyer,
      ]"
    />
  </section>
</template>
