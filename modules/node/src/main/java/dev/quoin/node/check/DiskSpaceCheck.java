package dev.quoin.node.check;

import dev.quoin.control.view.Space;
import java.util.ArrayList;
import java.util.List;

/** Reports the volumes of this member that are nearly full. */
final class DiskSpaceCheck implements Check {
    private static final long NEARLY_FULL_PERCENT = 95;

    /** From this level, a volume is reported if it also has less than {@link #AMPLE_BYTES} free. */
    private static final long FILLING_PERCENT = 90;

    private static final long AMPLE_BYTES = 10L << 30;
    private static final String REMEDY = "Enlarge the volume, or delete the files of other programs from it. If the"
            + " store fills it, follow \"Free space\" in docs/recovery.md.";

    private final MemberFacts facts;

    DiskSpaceCheck(MemberFacts facts) {
        this.facts = facts;
    }

    @Override
    public List<Problem> run() {
        String name = facts.name();
        boolean isFull = facts.monitor().lastView().health(facts.context().id()).space() == Space.FULL;
        String effect = isFull ? " The member has no space left for new data." : "";
        List<Problem> problems = new ArrayList<>();
        for (MachineFacts.VolumeUse volume : facts.machine().volumes()) {
            long size = volume.usedBytes() + volume.freeBytes();
            long percent = size <= 0 ? 0 : CheckText.percent(volume.usedBytes(), size);
            if (percent >= (volume.freeBytes() < AMPLE_BYTES ? FILLING_PERCENT : NEARLY_FULL_PERCENT)) {
                problems.add(Problem.warning(
                                name + " " + volume.directory(),
                                "The disk of member " + name + " is " + percent + "% full.",
                                "The volume of " + volume.directory() + " has " + CheckText.bytes(volume.freeBytes())
                                        + " free of " + CheckText.bytes(size) + ". The store holds "
                                        + CheckText.bytes(facts.store().inUseBytes()) + "." + effect,
                                REMEDY)
                        .asErrorIf(isFull));
            }
        }
        if (isFull && problems.isEmpty()) {
            problems.add(Problem.error(name, "The disk of member " + name + " is full.", effect.strip(), REMEDY));
        }
        return problems;
    }
}
