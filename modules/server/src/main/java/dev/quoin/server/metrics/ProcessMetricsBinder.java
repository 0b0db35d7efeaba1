package dev.quoin.server.metrics;

import dev.quoin.api.host.Meters;
import java.util.function.DoubleSupplier;

/** Exports process metrics under the names that Go programs use. */
public final class ProcessMetricsBinder {
    private final Meters meters;

    private ProcessMetricsBinder(Meters meters) {
        this.meters = meters;
    }

    /** Registers the metrics if {@code /proc} is available. */
    public static void show(Meters meters) {
        if (ProcFiles.areThere()) {
            new ProcessMetricsBinder(meters).show();
        }
    }

    private void show() {
        meters.counter(
                "process_cpu_seconds_total", "Total user and system CPU time spent in seconds.", ProcFiles::cpuSeconds);
        meters.counter(
                "process_network_receive_bytes_total",
                "Number of bytes received by the process over the network.",
                () -> ProcFiles.network("InOctets"));
        meters.counter(
                "process_network_transmit_bytes_total",
                "Number of bytes sent by the process over the network.",
                () -> ProcFiles.network("OutOctets"));
        gauge(
                "process_start_time_seconds",
                "Start time of the process since unix epoch in seconds.",
                ProcFiles::startSeconds);
        gauge("process_resident_memory_bytes", "Resident memory size in bytes.", () -> ProcFiles.memoryBytes("VmRSS"));
        gauge("process_virtual_memory_bytes", "Virtual memory size in bytes.", () -> ProcFiles.memoryBytes("VmSize"));
        gauge(
                "process_virtual_memory_max_bytes",
                "Maximum amount of virtual memory available in bytes.",
                () -> ProcFiles.limit("Max address space"));
        files(
                "process_open_fds",
                "Number of open file descriptors.",
                "process_max_fds",
                "Maximum number of open file" + " descriptors.");
        files("os_fd_used", "The number of used file descriptors.", "os_fd_limit", "The file descriptor limit.");
    }

    private void files(String used, String usedHelp, String limit, String limitHelp) {
        gauge(used, usedHelp, ProcFiles::openFiles);
        gauge(limit, limitHelp, () -> ProcFiles.limit("Max open files"));
    }

    private void gauge(String name, String help, DoubleSupplier value) {
        meters.gauge(name, help, value);
    }
}
