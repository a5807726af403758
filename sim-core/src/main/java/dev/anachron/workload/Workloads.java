package dev.anachron.workload;

import dev.anachron.workload.cart.CartWorkload;
import dev.anachron.workload.coordination.LowestNode;
import dev.anachron.workload.coordination.Registration;
import dev.anachron.workload.coordination.ServerList;
import dev.anachron.workload.coordination.WatchedValue;
import dev.anachron.workload.counter.CounterWorkload;
import dev.anachron.workload.ids.UniqueIdsWorkload;
import dev.anachron.workload.kafka.KafkaWorkload;
import dev.anachron.workload.lock.LockWorkload;
import dev.anachron.workload.probe.ProbeWorkload;
import dev.anachron.workload.register.RegisterWorkload;
import dev.anachron.workload.text.TextWorkload;
import dev.anachron.workload.transaction.BankWorkload;
import dev.anachron.workload.transaction.BookingWorkload;
import dev.anachron.workload.transaction.ListAppendWorkload;
import dev.anachron.workload.transaction.OnCallWorkload;
import dev.anachron.workload.transaction.StockWorkload;
import dev.anachron.workload.username.UsernameWorkload;

import java.util.List;

/** The catalogue of workloads. */
public final class Workloads {
    public static final List<WorkloadKind> ALL = List.of(
            BankWorkload.KIND,
            BookingWorkload.KIND,
            CartWorkload.KIND,
            WatchedValue.KIND,
            CounterWorkload.KIND,
            ServerList.KIND,
            LowestNode.ELECTION,
            KafkaWorkload.KIND,
            ListAppendWorkload.KIND,
            LockWorkload.KIND,
            LowestNode.LOCK_QUEUE,
            OnCallWorkload.KIND,
            ProbeWorkload.KIND,
            RegisterWorkload.KIND,
            ListAppendWorkload.RW_REGISTER,
            Registration.KIND,
            StockWorkload.KIND,
            TextWorkload.KIND,
            UniqueIdsWorkload.KIND,
            UsernameWorkload.KIND);

    private Workloads() {}
}
