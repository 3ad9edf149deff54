/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_part_rows - the parts of hactld. ROW(NAME, STATE) is hd_part_NAME in hd_NAME.c, whose private state is struct
 * STATE. Every hook is called in this order, including stop. The comments say where the order matters.
 */
ROW(conf, HdConf) /* the other parts start with its settings, and tick with the reloaded ones */
ROW(step, HdStep) /* these three must have started before the first hd_step() */
ROW(pending, HdPendingList)
ROW(view, HdView)
ROW(access, HdAccess) /* fails if hactld is already running, before any shared file is touched */
ROW(call, HdNoState)
ROW(baseline, HdBaseline)
ROW(sensors, HdSensors)
ROW(report, HdReport)           /* its tick sends the report, which the slower ticks below must not delay */
ROW(refused, HdRefused)         /* must see a new configuration before Pacemaker acts on it */
ROW(definitions, HdDefinitions) /* its start can take long, so it precedes the parts that set timeouts */
ROW(host, HdHost)               /* fills in the VMs, storage and facts that the parts below amend */
ROW(job, HdJobs)                /* takes the jobs out of a report before the core gets it */
ROW(corosync, HdCorosync)       /* gives the core a report before the parts below react to it */
ROW(pacemaker, HdPacemaker)
ROW(doubt, HdNoState) /* corrects the VMs' states, which pools goes by */
ROW(cib_behind, HdCibBehind)
ROW(disarm, HdDisarm)
ROW(order, HdOrder)
ROW(mover, HdMover)
ROW(cpu, HdCpu)
ROW(follow, HdFollow)
ROW(firmware, HdFirmware)
ROW(former, HdFormer)
ROW(places, HdPlaces)
ROW(networks, HdNetworks)
ROW(pools, HdPools)
ROW(pool_setup, HdPoolSetup)
ROW(images, HdImages)
ROW(beat, HdBeat)
ROW(guests, HdGuests)
ROW(reach, HdReach)
ROW(autostart, HdAutostart)
ROW(weight, HdWeight)
ROW(certificates, HdCertificates)
ROW(layout, HdLayout)
ROW(task, HdTasks)
ROW(disk, HdNoState)
ROW(hold, HdNoState)
ROW(locks, HdLocks)
ROW(nfs, HdNfs)
ROW(update, HdNoState)
ROW(backup, HdBackup)
ROW(replicas, HdReplicas)
ROW(hang, HdHang)
ROW(shutdown, HdShutdown)
ROW(notify, HdNotify)
ROW(metrics, HdMetrics)
ROW(usage, HdUsage) /* its stop can wait for the disk */
ROW(trim, HdTrim)
ROW(history, HdHistory) /* its stop can wait for the disk */
