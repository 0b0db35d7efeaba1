package dev.quoin.net.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a connection sends nothing after a failed allocation. */
class ClosingAllocatorTest {
    @ParameterizedTest
    @ValueSource(strings = {"buffer", "ioBuffer", "heapBuffer", "directBuffer"})
    void closesEvenIfAHandlerDelaysClosing(String kind) {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void close(ChannelHandlerContext context, ChannelPromise promise) {}
        });
        channel.config().setAllocator(new Exhausted());
        ClosingAllocator.install(channel);
        channel.writeAndFlush("header");

        assertThatThrownBy(() -> {
                    switch (kind) {
                        case "buffer" -> channel.alloc().buffer();
                        case "ioBuffer" -> channel.alloc().ioBuffer();
                        case "heapBuffer" -> channel.alloc().heapBuffer();
                        default -> channel.alloc().directBuffer();
                    }
                })
                .isInstanceOf(OutOfMemoryError.class);
        channel.writeAndFlush("next frame");

        assertThat(channel.isOpen()).isFalse();
        assertThat(channel.outboundMessages()).containsExactly("header");
    }

    private static final class Exhausted extends AbstractByteBufAllocator {
        @Override
        protected ByteBuf newHeapBuffer(int capacity, int maxCapacity) {
            throw new OutOfMemoryError("of a test");
        }

        @Override
        protected ByteBuf newDirectBuffer(int capacity, int maxCapacity) {
            throw new OutOfMemoryError("of a test");
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }
}
